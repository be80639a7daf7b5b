import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Span } from '../../src/base/source.ts';
import { compileDeployment } from '../../src/compiler/compile.ts';
import type { Property, ProtocolCode } from '../../src/language/model/code.ts';
import type { ScenarioCode } from '../../src/language/model/system-code.ts';
import { markdownCell, markdownText } from '../../src/output/report/markdown.ts';
import { wrapped } from '../../src/output/report/wrap.ts';
import type { CheckedSystem } from '../../src/pipeline/api.ts';
import { checkSystem } from '../../src/pipeline/check.ts';
import { explore } from '../../src/tools/explorer/explore.ts';
import { claimOf } from '../../src/tools/explorer/output/result.ts';
import {
  type LibraryEntry,
  type LibraryPart,
  type LibraryTests,
  library,
  libraryEntries,
  libraryFile,
  libraryParts,
  listOutside,
  uncheckedSystems,
} from './library.ts';
import { showsLibraryFile } from './products.ts';

/*
 * The pages of the library, and their index. They are made from the doc comments and declarations of the library, from its tests, which show what
 * happens outside each requirement, and from docs/reference/products.md.
 */

const root = fileURLToPath(new URL('../..', import.meta.url));

/** A product, and the protocol that models a part of it. */
export interface Product {
  readonly name: string;
  readonly protocol: string;
  /** As in an import: `consensus/raft`. */
  readonly path: string;
}

/** The products of docs/reference/products.md: in each row of a table, the first cell names one and a link leads to its protocol. */
function productsIn(page: string): readonly Product[] {
  const rows = page.matchAll(/^\| \[?([^|\]]+?)(?:\]\([^)]*\))? \|.*?\[(\w+)\]\(\.\.\/\.\.\/library\/([\w/]+)\.dsys\)/gm);
  return [...rows].map(([, name, protocol, path]) => ({ name, protocol, path }) as Product);
}

export const products = productsIn(readFileSync(join(root, 'docs/reference/products.md'), 'utf8'));

/** The files of the library that have a page, as in an import. */
export const documentedFiles: readonly string[] = library
  .list()
  .filter((path) => existsSync(join(root, `test/library-tests/${path}.dsys`)));

/** The names of the files in examples/ that show a file of the library. */
function listExamples(path: string): string[] {
  const names: string[] = readdirSync(join(root, 'examples')).filter((name) => name.endsWith('.dsys'));
  return names.filter((name) => showsLibraryFile(readFileSync(join(root, 'examples', name), 'utf8'), path)).sort();
}

/** A page needs only the requirements that each test system breaks. */
function checkTests(path: string): LibraryTests {
  const systems = uncheckedSystems(`test/library-tests/${path}.dsys`);
  return { systems: systems.map((system) => checkSystem(system, { fixes: false, draws: false, timing: false })) };
}

/** The page of a file of the library. Its links are relative to `docs/library/${path}.md`. */
export function libraryPage(path: string): string {
  const tests: LibraryTests = checkTests(path);
  const entries = libraryEntries(path, tests);
  const { protocols, specifications } = libraryFile(path);
  const parts = libraryParts(path);
  const names = [...protocols, ...specifications, ...parts].map(({ name }) => name);
  const ofParts = parts.flatMap((part) => pageOfPart(part, path, tests));
  const sections = entries.flatMap((entry) =>
    pageOf(
      entry,
      path,
      products.filter((each) => each.path === path && each.protocol === entry.protocol.name),
      tests,
    ),
  );
  const links = [
    `- [The source](../../../library/${path}.dsys) and [tests](../../../test/library-tests/${path}.dsys)`,
    '- [How to read this page](../README.md)',
    ...listExamples(path).map((name) => `- Example: [${name}](../../../examples/${name})`),
  ];
  const imported = ['```dsys', `import ${names.join(', ')} from "dsys/${path}"`, '```'].join('\n');
  return `${[...sections, ...ofParts, '## Import', imported, links.join('\n')].join('\n\n')}\n`;
}

/** What the protocols of each folder are for. */
const folders: Readonly<Record<string, string>> = {
  broadcast: 'Deliver a message to all members.',
  consensus: 'Agree on a single value or on a replicated log.',
  consistency: 'Provide consistency guarantees for reads.',
  dht: 'Look up keys and members in a distributed hash table.',
  ledger: 'Run a permissioned or permissionless ledger.',
  membership: 'Detect failures, track membership and elect leaders.',
  replication: 'Replicate data across nodes.',
  service: 'Protect and scale services that call each other.',
  sharding: 'Partition data or work among groups of nodes.',
  storage: 'Store blocks and objects.',
  streaming: 'Deliver and process event streams.',
  transaction: 'Update several services, shards or ledgers atomically.',
};

/** docs/library/README.md: all protocols by folder, with links to their sources. */
export function libraryIndex(): string {
  const withProtocols = documentedFiles.filter((path) => libraryFile(path).protocols.length > 0);
  const parts = documentedFiles.flatMap((path) =>
    libraryParts(path).map((part) => `| [${part.name}](../../library/${path}.dsys) | ${markdownCell(summaryOf(part))} |`),
  );
  const sections = [...new Set(withProtocols.map((path) => path.split('/')[0] as string))].map((folder) => {
    const rows = documentedFiles
      .filter((path) => path.startsWith(`${folder}/`))
      .flatMap((path) =>
        libraryFile(path).protocols.map((each) => `| [${each.name}](../../library/${path}.dsys) | ${markdownCell(summaryOf(each))} |`),
      );
    return [`## ${folder}`, folders[folder], table(['protocol', 'what it does'], rows)].join('\n\n');
  });
  return `# Protocol library

The library contains ready-made protocols, written in dsys. To use one, import it and run it on your nodes:

\`\`\`dsys
import Raft from "dsys/consensus/raft"
system Bank {
  node replica[3]
  timing partially_synchronous(delay: 50ms, gst: 0s)
  faults OneDown { crash 1 of replica }
  run Raft on replica
}
\`\`\`

The comments in each source describe its purpose, algorithm, cost and parameters. The site and the released npm package make a page of
them, with these further sections:

- **Properties** are checked in every run.
- **Proved** lists small systems of which the tests [try every possible run](../guides/exploring.md).
- **Requirements** are checked for your system. Each example breaks one, and its run shows what happens.
- **Risks** are guarantees that the protocol doesn't give. The summary names those that apply to your system.
- **Pauses** stall calls after failures that the deployment survives. \`dsys analyze\` shows for how long.

If you know your product but not its protocol, look it up in [products](../reference/products.md).

${sections.join('\n\n')}

## parts

A [part](../reference/language.md#parts-and-variants) is a recommended layout of nodes, links and deployments, of which a system can
have many copies.

${table(['part', 'what it is'], parts)}
`;
}

/** The first sentence of a protocol's documentation, without sources. */
function summaryOf({ documentation }: { readonly documentation: string }): string {
  const [first = ''] = paragraphsOf(documentation);
  const bare = first.replace(/ \((?:[^()]|\([^()]*\))*\)/g, (aside) => (/\b(?:19|20)\d\d\b/.test(aside) ? '' : aside));
  return /^.*?\.(?= |$)/.exec(bare)?.[0] ?? bare;
}

function pageOf(entry: LibraryEntry, path: string, products: readonly Product[], tests: LibraryTests): string[] {
  const { protocol } = entry;
  return [
    `# ${protocol.name}`,
    ...paragraphsOf(protocol.documentation).map((paragraph) => filled(labelled(paragraph))),
    ...productsOf(products),
    ...parametersOf(protocol),
    ...interfaceOf(protocol),
    ...propertiesOf(protocol),
    ...proofsOf(entry, path, tests),
    ...boundsOf(entry, path),
    ...risksOf(entry),
    ...pausesOf(entry),
  ];
}

function pageOfPart(part: LibraryPart, path: string, tests: LibraryTests): string[] {
  const rows = listOutside(part, tests).map(({ code }) => {
    const link = `[${code.name}](../../../test/library-tests/${path}.dsys)`;
    return `| ${link} | ${markdownCell(flat(code.documentation))} |`;
  });
  return [
    `# ${part.name}`,
    ...paragraphsOf(part.documentation).map((paragraph) => filled(labelled(paragraph))),
    '## Parameters',
    declared('parameter', part.parameters),
    '## Lines',
    ['```text', ...part.lines.map(sourceOf), '```'].join('\n'),
    '## What can go wrong',
    table(['system', 'what happens'], rows),
  ];
}

function productsOf(products: readonly Product[]): string[] {
  const names = [...new Set(products.map(({ name }) => name))].join(', ');
  return names === '' ? [] : [filled(`**Products.** ${names}. [What the model covers](../../reference/products.md)`)];
}

/** What is proved of small systems that run the protocol: the tests try every run of them. */
function proofsOf({ protocol }: LibraryEntry, path: string, tests: LibraryTests): string[] {
  const proofs = tests.systems.flatMap(({ system }) => {
    if (!system?.explorations.length) return [];
    if (!system.deployments.some((deployment) => system.protocols[deployment.protocol]?.name === protocol.name)) return [];
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const nodes = system.groups.map(({ name, size }) => (size === 1 ? name : `${name}[${size}]`)).join(', ');
    return system.explorations.map((exploration) => {
      // What it would prove is known before it has tried anything.
      const claim = claimOf(explore(system, programs, { ...exploration, states: 1 }));
      const place = `[${system.name}.${exploration.name}](../../../test/library-tests/${path}.dsys)`;
      return filled(`- ${place} with ${code(nodes)}: ${markdownText(claim)}.`).replaceAll('\n', '\n  ');
    });
  });
  if (proofs.length === 0) return [];
  return ['## Proved', proofs.join('\n')];
}

function paragraphsOf(documentation: string): string[] {
  return documentation
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.replace(/\s*\n\s*/g, ' ').trim())
    .filter((paragraph) => paragraph !== '');
}

/** Lines of at most 120 columns, broken neither in short code nor at operators, so that none begins a list or quote. */
function filled(paragraph: string): string {
  const glued = paragraph
    .replace(/`[^`]*`/g, (code) => (code.length > 100 ? code : code.replaceAll(' ', '\0')))
    .replace(/ (?=[-−+*·×/=≤≥>] |1[.)])|(?<= [-−+*·×/=≤≥>]) /g, '\0');
  return wrapped(glued, 120).join('\n').replaceAll('\0', ' ');
}

/** `Model: …` reads as a heading of its paragraph. */
function labelled(paragraph: string): string {
  const label = /^(Model|Guarantees|Failed leader|Weight|For|Not for|Messages|Bytes|Sources|You add|Survives): (.*)$/.exec(paragraph);
  return label ? `**${label[1]}.** ${markdownText(capital(label[2] as string))}` : markdownText(paragraph);
}

/** A sentence begins with a capital, a formula as it is. */
const capital = (text: string): string =>
  /^\p{Ll}+[ ,:;.-]/u.test(text) && !/^(?!a )[a-z]\b/.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;

function parametersOf(protocol: ProtocolCode): string[] {
  if (protocol.parameters.length === 0) return [];
  return ['## Parameters', declared('parameter', protocol.parameters)];
}

/** What other parts of a system see of it. */
function interfaceOf(protocol: ProtocolCode): string[] {
  const listed = [...protocol.operations, ...protocol.events];
  if (listed.length === 0) return [];
  return ['## Operations and events', declared('declaration', listed)];
}

function declared(head: string, list: readonly { readonly span: Span; readonly documentation: string }[]): string {
  return table(
    [head, 'meaning'],
    list.map(({ span, documentation }) => `| ${codeCell(sourceOf(span))} | ${markdownCell(flat(documentation))} |`),
  );
}

function propertiesOf(protocol: ProtocolCode): string[] {
  const all: readonly (readonly [string, readonly Property[]])[] = [
    ['always', protocol.invariants],
    ['eventually', [...protocol.eventualities, ...protocol.responses]],
    ['always, once faults are over', protocol.persistences],
  ];
  const listed = all.flatMap(([when, properties]) =>
    properties.map(({ name, text, documentation }) => {
      const meaning = documentation === '' ? '' : ` ${markdownText(flat(documentation))}`;
      return [`- **${name}** (${when}):${meaning}`, code(text)].map(filled).join('\n').replaceAll('\n', '\n  ');
    }),
  );
  return listed.length === 0 ? [] : ['## Properties', listed.join('\n')];
}

function boundsOf({ protocol, outside }: LibraryEntry, path: string): string[] {
  if (protocol.requirements.length === 0) return [];
  const rows = protocol.requirements.map(({ outcomes, text, because }, clause) => {
    const [system] = outside[clause] ?? [];
    return `| ${codeCell(text)} | ${outcomes.map(codeCell).join(', ')} | ${markdownCell(capital(because ?? ''))} | ${system ? breakOf(system, path) : ''} |`;
  });
  return ['## Requirements', table(['requirement', 'outcome', 'why', 'example'], rows)];
}

function risksOf({ protocol }: LibraryEntry): string[] {
  if (protocol.risks.length === 0) return [];
  const rows = protocol.risks.map(({ outcomes, text: { sentence, condition, trigger, duration } }) => {
    // A page has no values for the placeholders, so it shows their expressions.
    const pieces = capital(sentence.replaceAll('\\"', '"')).replace(/\{(.*?)(?::%)?\}/g, '`$1`');
    const harmful = trigger === null ? '' : `, and does harm when ${codeCell(trigger)}`;
    const length = duration === null ? '' : ` for ${codeCell(duration)}`;
    return `| ${outcomes.map(codeCell).join(', ')}${length} | ${markdownCell(pieces)} | ${condition === null ? 'always' : codeCell(condition)}${harmful} |`;
  });
  return ['## Risks', table(['outcome', 'why', 'when'], rows)];
}

function pausesOf({ protocol: { pauses } }: LibraryEntry): string[] {
  if (pauses === null) return [];
  if (pauses.own.length === 0) return ['## Pauses', 'The protocol has no pauses of its own after a failure that it survives.'];
  const rows = pauses.own.map(({ name, scope, text: { nodes, condition } }) => {
    const cause = `${scope === 'one' ? 'one particular node' : 'any node'} of ${codeCell(nodes)}`;
    return `| ${markdownCell(name)} | ${cause} | ${condition === null ? 'always' : codeCell(condition)} |`;
  });
  return ['## Pauses', table(['pause', 'after the failure of', 'when'], rows)];
}

/** What a system that breaks a requirement says of itself, and the run that shows it. */
function breakOf({ code: system }: CheckedSystem, path: string): string {
  const said = markdownCell(flat(system.documentation));
  const scenario = system.scenarios.find((each) => breaking(each).length > 0) ?? system.scenarios[0];
  if (scenario === undefined) return said;
  return `${said} Run: [${system.name}.${scenario.name}](../../../test/library-tests/${path}.dsys)`;
}

function breaking(scenario: ScenarioCode): ScenarioCode['expectations'] {
  return scenario.expectations.filter(({ expect }) => expect.kind === 'violated' || (expect.kind === 'history' && expect.negated));
}

function table(head: readonly string[], rows: readonly string[]): string {
  return [`| ${head.join(' | ')} |`, `| ${head.map(() => '---').join(' | ')} |`, ...rows].join('\n');
}

const flat = (text: string): string => text.replace(/\s*\n\s*/g, ' ').trim();

const code = (text: string): string => `\`${flat(text)}\``;

/** Code in a cell, where a bar would end it. */
const codeCell = (text: string): string => code(text).replaceAll('|', '\\|');

const texts = new Map<string, string>();

function sourceOf({ uri, start, end }: Span): string {
  let text = texts.get(uri);
  if (text === undefined) {
    text = readFileSync(fileURLToPath(uri), 'utf8');
    texts.set(uri, text);
  }
  return text.slice(start, end);
}
