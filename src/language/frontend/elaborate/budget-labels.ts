import { listed, pluralOf } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { FaultVerb } from '../../model/builtins/faults.ts';
import type { Budget, Zone } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { spanOfProperty, textOf } from '../syntax.ts';
import type { MarkedDomain } from './parts/marks.ts';
import type { SystemContext } from './system-context.ts';

/** What the word in `outage any provider` or `crash 2 nodes` counts. */
export type Label = { readonly word: string } & (
  | { readonly counts: 'places'; readonly names: readonly string[] }
  | { readonly counts: 'group' | 'nodes' | 'links' }
);

/** The labels that the budget can count, in the order of their precedence. */
function listLabels(node: Budget, verb: FaultVerb, system: SystemContext): Label[] {
  if (verb === 'cut') return [{ word: 'link', counts: 'links' }];
  const { members } = node.$container.$container;
  const written: readonly MarkedDomain[] = members.filter((member) => member.$type === 'Domain');
  const ducts = [...system.mapDucts].filter((duct) => !written.some(({ name }) => name === duct));
  const domains: readonly Pick<MarkedDomain, 'name' | 'noun' | 'isImplicit'>[] = [
    ...ducts.map((name) => ({ name, noun: 'duct' })),
    ...written,
  ].filter(({ name }) => system.zones.has(name));
  const namesOf = (word: string): string[] =>
    domains.filter(({ noun, isImplicit }) => (word === 'domain' ? !isImplicit : noun === word)).map(({ name }) => name);
  const nouns = new Set(['domain', ...domains.flatMap(({ noun }) => noun ?? [])]);
  const innermost = (zone: Zone): string[] => [
    ...(zone.zones.length > 0 ? zone.zones.flatMap(innermost) : (system.internets.get(zone.name)?.zones ?? [zone.name])),
    ...zone.others.flatMap(innermost),
  ];
  const zones = members.flatMap((member) => (member.$type === 'Zone' ? innermost(member) : []));
  const places: Label[] = [
    { word: 'zone', counts: 'places', names: [...zones, ...system.mapZones] },
    ...[...nouns].map((word): Label => ({ word, counts: 'places', names: namesOf(word) })),
  ];
  if (verb === 'outage' || node.targets) return places;
  return [...places, ...[...system.groups.keys()].map((word): Label => ({ word, counts: 'group' })), { word: 'node', counts: 'nodes' }];
}

/** Resolves the label of a budget. Returns null after reporting an error. */
export function resolveLabel(node: Budget, verb: FaultVerb, system: SystemContext): Label | null {
  const { context, file, lacksMap } = system;
  const written = node.unit ?? '';
  const span = spanOfProperty(node, 'unit');
  const labels = listLabels(node, verb, system);
  const matching = labels.filter(({ word }) => written === word || written === pluralOf(word));
  // Of the groups `db` and `dbs`, `any dbs` is the second.
  const label = matching.find(({ word, counts }) => word === written || counts !== 'group') ?? matching[0];
  const group = label?.counts === 'group' && system.groups.get(label.word);
  if (group) context.use(span, group);
  if (label && (node.targets || !isEmpty(label))) return label;
  if (file.incomplete || lacksMap || file.failed.has(written)) return null;
  if (label) {
    const help = label.word === 'zone' ? 'Declare them: `zone a, b, c`.' : 'Declare one: `domain operator acme = web`.';
    context.error('DS1216', span, `this system has no ${pluralOf(label.word)}`, { help });
  } else if (written === 'leader') reportLeaderInBlock(span, verb, system);
  else context.error('DS1216', span, `\`${verb}\` can't count \`${written}\``, adviseOnLabel(node, verb, labels, system));
  return null;
}

function isEmpty(label: Label): boolean {
  return label.counts === 'places' && label.names.length === 0;
}

function adviseOnLabel(node: Budget, verb: FaultVerb, labels: readonly Label[], system: SystemContext): Pick<Finding, 'help' | 'fixes'> {
  const written = node.unit ?? '';
  const words = [...new Set(labels.filter((label) => !isEmpty(label)).map(({ word }) => word))];
  const known = words.length > 0 ? `It can count ${listed(words, 9)}.` : 'This system has no zones or domains.';
  const instead = findOtherLine(node, verb, system);
  if (instead) return { help: `Write \`${instead}\`. ${known}` };
  const near = nearest(written, [...words, ...words.map(pluralOf)]);
  return { ...didYouMean(near, spanOfProperty(node, 'unit')), help: known };
}

/** The line that was probably meant, if the label belongs to another verb, or is the name of one thing. */
function findOtherLine(node: Budget, verb: FaultVerb, system: SystemContext): string | null {
  if (!node.count || node.targets) return null;
  const written = node.unit ?? '';
  const count = textOf(node.count);
  const isLabelOf = (other: FaultVerb): boolean =>
    listLabels(node, other, system).some(({ word }) => written === word || written === pluralOf(word));
  if (isLabelOf('cut')) return `cut ${count} ${written}`;
  if (verb === 'outage' && isLabelOf('crash')) return `crash ${count} ${written}`;
  const isName = [system.zones, system.groups, system.links, system.externals].some((names) => names.has(written));
  return isName ? `${verb} ${count === 'any' ? 1 : count} of ${written}` : null;
}

export function reportLeaderInBlock(span: Finding['span'], verb: FaultVerb, { context, groups }: SystemContext): void {
  const [first = 'nodes'] = groups.keys();
  const budget = verb === 'outage' ? 'outage any zone' : `${verb} 1 of ${first}`;
  context.error('DS1216', span, "a `faults` block can't name the `leader`", {
    why: 'Any member can lead, and `check` tries each of them.',
    help: `Name the nodes that can lead, as in \`${budget}\`. A scenario can aim at the leader: \`crash(leader)\`.`,
  });
}
