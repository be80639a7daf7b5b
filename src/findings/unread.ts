import { printableLine } from '../base/printable.ts';
import { counted, listed } from '../base/units.ts';

/*
 * What the readers of maps, traffic and validators leave unread or may misread, and the sentences for it. They quote only names, since
 * other values may be secret.
 */

export type Unread =
  | { readonly kind: 'fields'; readonly of: FieldOwner; readonly noun: 'column' | 'attribute'; readonly names: readonly string[] }
  | { readonly kind: 'values'; readonly problem: ValueProblem; readonly field: string; readonly line: number }
  | { readonly kind: 'outer-links' | 'total'; readonly line: number }
  /** `isData` says that it has a name of the rows below. */
  | { readonly kind: 'above-headings'; readonly line: number; readonly isData: boolean }
  | { readonly kind: 'alike-names'; readonly of: 'nodes' | 'zones'; readonly names: readonly [string, string]; readonly line: number }
  | { readonly kind: 'joined-ducts'; readonly value: string; readonly field: string; readonly line: number }
  | { readonly kind: 'further-words'; readonly column: number; readonly line: number }
  /** The first such row, and how many there are. */
  | {
      readonly kind: 'repeated-links' | 'repeated-pairs' | 'blank-ducts' | 'one-way-links';
      readonly ends: readonly [string, string];
      readonly line: number;
      readonly count: number;
    }
  | { readonly kind: 'times'; readonly columns: readonly string[]; readonly count: number; readonly flowColumns: readonly string[] }
  | { readonly kind: 'validators'; readonly reason: keyof typeof withoutVote; readonly count: number }
  | { readonly kind: 'messages'; readonly count: number }
  | { readonly kind: 'block-limit' | 'block-period'; readonly key: string }
  | { readonly kind: 'settings'; readonly of: 'testnet' | 'node'; readonly keys: readonly string[] }
  | { readonly kind: 'demands' | 'transitions' | 'changeover' | 'ibft2' };

export type FieldOwner = keyof typeof fieldAdvice;
export type ValueProblem = keyof typeof valueProblems;

export interface UnreadNote {
  /** Without a full stop. */
  readonly message: string;
  readonly help?: string;
}

const fieldAdvice = {
  links: 'Every link counts as working and fails on its own. For shared ducts, add `ducts: "COLUMN"` and an `outage` of them.',
  nodes: 'Every node counts as working and fails on its own. To declare shared places, add `zones: "ATTRIBUTE"`.',
  traffic: 'Only one column has the rates. To choose another, call it `traffic`, as in `traffic (Mbps)`.',
  validators: 'To make a column a kind of failure domain, end its heading with ` domain`.',
  stakes: 'The stakes are read from the first of `stake`, `voting_power`, `power` and `weight`.',
  urls: 'URLs can contain secrets. To make them domains, replace them by names.',
  figures: 'To make figures domains, begin each with a letter.',
} as const;

const valueProblems = {
  bandwidth: ['an unknown value', 'the link has no bandwidth', 'Write it like `2.5Gbps`, `100G`, `10GE` or `2x10G`.'],
  mark: ['a mark that may separate thousands', 'the link has no bandwidth', 'Write it without one, or with another number of decimals.'],
  unit: ['no unit', 'the link has no bandwidth', 'Add a unit such as `Mbps` to the cell, the heading or a column `unit`.'],
  metric: ['no positive integer', 'dsys reads no metrics at all', 'Give every link a metric.'],
  direction: ['another value than the opposite direction', 'dsys reads only the lower one', 'To keep both, add `one_way: true`.'],
  'metric-direction': ['another value than the opposite direction', 'dsys would route by the lower one', 'Add `one_way: true`.'],
  loss: ['no share from 0 to 1', 'the link would lose nothing', 'Write it like `0.02` or `2%`.'],
  access: ['an unknown value', 'the node would have no limit', 'Write it like `100 Mbit`.'],
  status: ['a value that means out of service', 'a verdict could rest on something that carries nothing', 'Remove it from the file.'],
  degrees: ['no degrees', 'dsys reads no coordinates at all', 'Correct it, or give the links a `latency`.'],
} as const;

const withoutVote = {
  jailed: 'in jail',
  unbonded: 'outside the active set',
  'beyond-limit': 'beyond `max_validators`',
  consumer: 'in its staking module, which a consumer chain replaces by those in `ccvconsumer`',
} as const;

const unread = "which dsys doesn't read";

/** @param path the file, as the user wrote it. */
export function describeUnread(path: string, part: Unread): UnreadNote {
  const [has, help] = describePart(part, path);
  return { message: `\`${path}\` has ${has}`, ...(help && { help }) };
}

function describePart(part: Unread, path: string): readonly [has: string, help?: string] {
  switch (part.kind) {
    case 'fields': {
      const owner = part.noun === 'attribute' ? ` on its ${part.of}` : '';
      return [`the ${part.noun}${part.names.length > 1 ? 's' : ''} ${listFields(part.names)}${owner}, ${unread}`, fieldAdvice[part.of]];
    }
    case 'values': {
      const [problem, effect, help] = valueProblems[part.problem];
      return [`${problem} for ${listFields([part.field])} in line ${part.line}, so ${effect}`, help];
    }
    case 'above-headings':
      return [`a full row above its headings in line ${part.line}, ${unread}`, 'Move the headings up, or put `# ` before a title.'];
    case 'alike-names':
      return [
        `the ${part.of} ${listed(part.names)}, the second in line ${part.line}, whose names differ only in ${part.of === 'nodes' ? 'case' : 'case or punctuation'}`,
        'If they are the same, spell them alike. Otherwise, rename one.',
      ];
    case 'joined-ducts':
      return [
        `${listFields([part.value])} for ${listFields([part.field])} in line ${part.line}, which can mean one duct or several`,
        'Separate several ducts with `;`. Join the words of one name with `_`.',
      ];
    case 'blank-ducts':
      return [
        `no duct for the link between ${listed(part.ends)} in line ${part.line}${countOthers(part.count, 'such link')}, so no outage would cut it`,
        'Name its duct. If it is in no duct that can fail, write `none`.',
      ];
    case 'one-way-links':
      return [
        `a link from \`${part.ends[0]}\` to \`${part.ends[1]}\` in line ${part.line}${countOthers(part.count, 'such link')}, with no link back`,
        'The file declares a directed graph. If its links work both ways, add `one_way: false`.',
      ];
    case 'further-words':
      return [`text in column ${part.column} of line ${part.line}, ${unread}`, 'Add headings, such as `source target latency_ms`.'];
    case 'outer-links':
      return [`links with only one end in the lab, as in line ${part.line}, ${unread}`];
    case 'total':
      return [`a total in row ${part.line}, which is no validator`];
    case 'repeated-links':
      return [
        `the link between ${listed(part.ends)} again in line ${part.line}${countOthers(part.count, 'repeated row')}, which counts as a parallel link`,
        'A pass may rest on it. Remove it, or tell parallel links apart by a `circuit` or `id`.',
      ];
    case 'repeated-pairs':
      return [
        `the traffic from \`${part.ends[0]}\` to \`${part.ends[1]}\` again in line ${part.line}${countOthers(part.count, 'repeated row')}, which is added up`,
        'If the rows are for different hours, add a column `time`. Otherwise, keep one row for each pair.',
      ];
    case 'times':
      return [
        `rows for ${counted(part.count, 'time')} in ${listFields(part.columns)}, of which dsys reads only the highest rate of each ${describeFlow(part.flowColumns)}`,
        'This assumes that all of them peak at once. To check one hour, keep only its rows.',
      ];
    case 'demands':
      return [
        'demands, which no `traffic` line reads',
        `To check their load, add \`traffic "${path}" with (unit: 1Mbps)\` with their unit.`,
      ];
    case 'validators':
      return [`${counted(part.count, 'validator')} ${withoutVote[part.reason]}`, 'Only validators that vote are imported.'];
    case 'messages':
      return [`${counted(part.count, 'genesis message')} besides those that create validators, ${unread}`, 'The stakes may differ.'];
    case 'block-limit':
      return [`the limit \`${part.key}\` on blocks, ${unread}`, 'Set `block_calls` to the number of transactions that fit into a block.'];
    case 'block-period':
      return [`the period \`${part.key}\` for blocks, ${unread}`, 'If it applies to your load, set `block_period` to it.'];
    case 'settings': {
      const help =
        part.of === 'testnet'
          ? 'The system has only the first validators, which all run and reach each other.'
          : 'Blocks may come at other times.';
      return [`${listFields(part.keys)}, ${unread}`, help];
    }
    case 'transitions':
      return [`\`transitions\`, ${unread}`, 'Later blocks may have other validators and settings.'];
    case 'changeover':
      return [`validators in \`ccvconsumer\` for after its changeover, ${unread}`, "Later blocks have the provider's validators."];
    case 'ibft2':
      return ['`ibft2`, but the system runs QBFT', 'The differences of IBFT 2.0 are left out.'];
  }
}

const countOthers = (count: number, noun: string): string => (count > 1 ? ` (one of ${counted(count, noun)})` : '');

const describeFlow = (columns: readonly string[]): string => (columns.length > 0 ? `pair with the same ${listFields(columns)}` : 'pair');

function listFields(names: readonly string[]): string {
  const plain = names.map((name) => printableLine(name.slice(0, 40).replace(/\s+/g, ' ').replaceAll('`', "'")));
  return listed(plain, 12);
}
