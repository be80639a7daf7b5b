import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { MarkupContent } from 'vscode-languageserver';
import { piecesOf } from '../../language-server/completion/context.ts';
import { hover } from '../../language-server/features/hover.ts';
import type { BackgroundAnalysis } from '../../language-server/state/background-analysis.ts';
import { genericTypeNames, simpleTypeNames } from '../../src/language/frontend/types/type.ts';
import { domainAttributes } from '../../src/language/model/builtins/attributes.ts';
import { networkMetrics, reachable, spreadMetrics } from '../../src/language/model/builtins/metrics.ts';
import * as services from '../../src/language/model/builtins/services.ts';
import { timingEntries } from '../../src/language/model/builtins/timing.ts';
import { sections } from '../support/reference-page.ts';
import { valueEntries } from '../support/word-entries.ts';
import { session, uri, workspace } from './typing.ts';

const analysis = { waitForCards: async () => [], explored: () => [] } as unknown as BackgroundAnalysis;

async function hoverAt(text: string, offset: number): Promise<string> {
  if (workspace.text(uri) !== text) workspace.setText(uri, text);
  return (hover(session, analysis, uri, offset)?.contents as MarkupContent | undefined)?.value ?? '';
}

const protocol = (line: string): string => `protocol P {
  record Point(x: Int, y: Int)  message Vote  event Heard  operation Put(key: Int)  var log: List<Int> = []
  ${line}
}`;
// The unknown name saves the time for checking the system.
const system = (line: string): string => `${protocol('')}
system S {
  const broken = unknown  zone eu, us  node replica[4] in eu  node client  run P as db on replica  faults F { crash 1 of replica }
  ${line}
}`;
const words = (title: string) => sections.find((section) => section.title === title)?.words ?? {};

/** By the title of a section, the texts into one of which each of its examples fits. */
const places: readonly (readonly [RegExp, ...string[]])[] = [
  [
    /^Names in|^Functions of|^Random|^Quorum|^Methods|^Requirements/,
    ...['on start { let x = § }', 'on start { § }', '§'].map(protocol),
    '§',
  ],
  [/^Values of calls/, system('workload w on client { call Put(§) }')],
  [/^Targets of calls/, system('workload w on client { § }')],
  [/^Expectations|^Fault actions|^Byzantine/, system('scenario X { § }'), system('explore X { § }'), system('service A { § }')],
  [
    /^Arguments of fault/,
    system('scenario X { chaos(§) }'),
    ...Object.keys(words('Fault actions')).map((action) => system(`scenario X { ${action}(replica, §) }`)),
  ],
  [/^Scenario options/, system('scenario X (§) { }')],
  [/^Exploration options/, system('explore X (§) { }')],
  [/^Schedules/, system('scenario X (schedule: §) { }'), system('scenario X (§) { }')],
  [/^Fault budgets/, system('faults G { § }')],
  [
    /of fault budgets/,
    system('faults G { partition with (§) }'),
    ...Object.keys(words('Fault budgets')).map((kind) => system(`faults G { ${kind} 1 of eu with (§) }`)),
  ],
  [/of nodes|^Signature schemes/, system('node more (§)')],
  [/of maps/, system('node more from "map.csv" (§)')],
  [/of traffic/, system('traffic client -> replica with (§)'), system('traffic "peak.csv" with (§)')],
  [/of zones/, system('zone more (§)')],
  [/of domains/, system('domain more = replica with (§)')],
  [/of links|^Distributions/, system('link replica -- replica with (§)')],
  [/^Link shapes|^Timing|single nodes/, system('§')],
  [/of link shapes/, ...Object.keys(words('Link shapes')).map((shape) => system(`link ${shape}(replica, §)`))],
  [/timing model/, system('timing partially_synchronous(§)')],
  [/of calls/, system('workload w on client { call Put(1) with (§) }')],
  [/`pauses`/, protocol('pauses "x" when one of members fails with (§)')],
  [/`external`/, system('external E (§)')],
  [/`survives`/, system('service A { survives F with (§) }')],
  [/`standby`/, system('standby client of db (§)')],
  [/`backup`/, system('backup b of db in us (§)')],
  [/`rebuild`/, system('rebuild client (§)')],
  [/`assume`/, system('assume db (§) because "x"')],
  [/`needs`|^Goals/, system('service A { § }')],
  [/^Arguments of needs/, ...Object.keys(services.needWords).map((word) => system(`service A { needs ${word}(replica, §) }`))],
  [/`shards`/, protocol('shards members with (§)')],
  [/`scales with`/, protocol('scales with (§)')],
  [/`spreads`/, protocol('spreads Heard with (§)')],
  [/`message`/, protocol('message M with (§)')],
  [/`operation`/, protocol('operation O with (§)')],
  [/`stores`/, protocol('stores Put.key for m in members with (§)'), protocol('§')],
];

const all: typeof sections = [
  ...sections,
  { title: 'Timing models', words: timingEntries },
  { title: 'Attributes of domains', words: valueEntries(domainAttributes) },
  { title: 'Expectations: others', words: { ...networkMetrics, ...spreadMetrics, reachable } },
  { title: 'Fault actions of services', words: { corrupt: services.corruptAction } },
  { title: 'Goals', words: { serves: services.partitionGoal } },
  {
    title: 'Arguments of needs',
    words: valueEntries({ ...services.servingArguments, ...services.graceArguments, ...services.failoverArguments }),
  },
];

it.each(all)('a hover explains each word of $title', async ({ title, words }) => {
  const [, ...texts] = places.find(([pattern]) => pattern.test(title)) ?? [];
  const unexplained: string[] = [];
  for (const [key, { signature, summary, example }] of Object.entries(words)) {
    // A positional argument has no word to point at.
    if (title === 'Arguments of fault actions' && !signature.includes(':')) continue;
    const at = example.search(`\\b${/^\w+/.exec(key)?.[0]}\\b`) + 1;
    let isExplained = false;
    for (const text of texts)
      isExplained ||= (await hoverAt(text.replace('§', example), text.indexOf('§') + at)).includes(summary.split('. ')[0] as string);
    if (!isExplained) unexplained.push(example);
  }
  expect(unexplained).toEqual([]);
});

it.each(readdirSync('templates/new'))('every word of the template %s has a hover', async (name) => {
  const text = readFileSync(`templates/new/${name}`, 'utf8');
  const unexplained = new Set<string>();
  for (const piece of piecesOf(text))
    if (/^(?!true|false)[a-z]/i.test(piece.text) && !(await hoverAt(text, piece.index))) unexplained.add(piece.text);
  expect([...unexplained]).toEqual([]);
});

it.each([...simpleTypeNames, ...genericTypeNames])('a hover explains the type %s', async (name) => {
  expect(await hoverAt(`const x: ${name} = 1`, 10)).toMatch(/\.\n/);
});
