import { counted, formatNumber, formatRate, formatRatio, listed } from '../../../base/units.ts';
import { OutOfWork, orOutOfWork } from '../../../base/work.ts';
import type { Expression } from '../../../language/model/code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { quorumText } from '../../../language/model/text/quorum-text.ts';
import type { QuorumSystem } from '../../../language/model/values.ts';
import { dual, type Formula } from '../../../theory/quorums/formula.ts';
import type { Choice } from '../../../theory/strategy/strategy.ts';
import { betterSystem, choiceWords, type DeployedStrategy, deployedStrategy } from '../../facts/deployed.ts';
import type { CardData, CardRow, CardSection, CardSubject } from './section.ts';
import { attemptRow } from './section.ts';

/**
 * The section on a deployment's quorum systems, and on each pair of read and write quorums that a requirement asks to
 * intersect. It reports their size, number and resilience, and their load and capacity under the optimal strategy.
 */
export function quorums(subject: CardSubject): CardSection | null {
  const systems = subject.deployment.quorums.flatMap(({ name, system }) =>
    system === null || system.kind === 'slices' ? [] : [{ name, system }],
  );
  const rows = [
    ...systems.flatMap((of) => attemptRow(`quorum \`${of.name}\``, () => systemRow(subject, of))),
    ...pairsOf(subject, systems).flatMap((pair) =>
      attemptRow(`reads \`${pair[0].name}\`, writes \`${pair[1].name}\``, () => pairRow(subject, pair)),
    ),
  ];
  if (rows.length === 0) return null;
  return {
    id: 'quorums',
    title: 'Quorum systems',
    rows,
    assumptions: [
      'Load and capacity assume that nothing has failed and that quorums are chosen with the best probabilities.',
      'An operation costs each node of its quorum one message of its mean `cpu`, and other nodes nothing. Nodes without `cpu` take no time. A `read_capacity` or `write_capacity` counts instead of `cpu`.',
    ],
    sources: ['Naor & Wool 1998', 'Whittaker, Charapko, Hellerstein, Howard & Stoica 2021'],
  };
}

interface Named {
  readonly name: string;
  readonly system: QuorumSystem;
}

function systemRow(subject: CardSubject, { name, system }: Named): CardRow | null {
  const { facts } = subject;
  const label = `quorum \`${name}\``;
  const { nodes: blocking, size } = facts.blocking(system);
  if (blocking === null) return { label, value: 'an empty set counts as a quorum', data: { quorum: name, smallest: 0 } };
  if (blocking.length === 0) return { label, value: 'no quorum can ever form', data: { quorum: name, minimal: 0 } };
  const resilience = blocking.length - 1;
  const survival = resilience === 0 ? 'survives no failure' : `survives any ${counted(resilience, 'failure')}`;
  const lost = `No quorum is left without ${listed(nodeNames(subject.system, blocking), 8)}.`;
  const known = { quorum: name, nodes: size, resilience, blocking: nodeNames(subject.system, blocking) };
  const strategies = orOutOfWork((): [DeployedStrategy, DeployedStrategy] => [
    deployedStrategy(facts, system, null, 1, 'alike'),
    deployedStrategy(facts, system, null, 1, 'stated'),
  ]);
  if (strategies instanceof OutOfWork) {
    const { reason } = strategies;
    return { label, value: `${survival}; load undecided: ${reason}`, notes: [lost], data: { ...known, undecided: reason } };
  }
  const [{ space, strategy: alike, numbered }, { strategy: busy }] = strategies;
  if (space === null || alike === null) return null;
  const workload = [{ reads: 1, weight: 1 }];
  const load = alike.load(workload);
  const capacity = busy?.capacity(workload) ?? Number.POSITIVE_INFINITY;
  const smallest = Math.min(...space.reads.map(({ example }) => example.length));
  const minimal = space.reads.reduce((sum, { ways }) => sum + ways, 0);
  const shown = busy !== null && Number.isFinite(capacity) ? busy : alike;
  return {
    label,
    value: [
      `at least ${smallest} of ${counted(size, 'node')}`,
      `${formatNumber(minimal)} minimal ${minimal === 1 ? 'quorum' : 'quorums'}`,
      survival,
      `the busiest node takes part in ${formatRatio(load)} of operations`,
      ...(Number.isFinite(capacity) ? [`at most ${formatRate(capacity)} if an operation costs each node one message`] : []),
    ].join('; '),
    notes: [lost, `Best strategy: ${choiceWords(shown.choices.reads, shown.orbits, numbered)}.`],
    data: {
      ...known,
      smallest,
      minimal,
      load,
      capacity: Number.isFinite(capacity) ? capacity : null,
      strategy: choicesData(shown.choices.reads, numbered),
    },
  };
}

const shares = [0.1, 0.5, 0.9];

function pairRow(subject: CardSubject, [reads, writes]: readonly [Named, Named]): CardRow | null {
  const { facts, system } = subject;
  const points = shares.map((share) => {
    const { strategy: alike, numbered } = deployedStrategy(facts, reads.system, writes.system, share, 'alike');
    const { strategy: busy } = deployedStrategy(facts, reads.system, writes.system, share, 'stated');
    if (alike === null || busy === null) return null;
    const workload = [{ reads: share, weight: 1 }];
    const capacity = busy.capacity(workload);
    return { share, load: alike.load(workload), capacity, strategy: Number.isFinite(capacity) ? busy : alike, numbered };
  });
  if (points.some((point) => point === null)) return null;
  const known = points.filter((point) => point !== null);
  const half = known.find(({ share }) => share === 0.5);
  const words = ({ strategy, numbered }: (typeof known)[number], of: 'reads' | 'writes'): string =>
    choiceWords(strategy.choices[of], strategy.orbits, numbered);
  const better = betterSystem(facts, reads.system, writes.system, 0.5);
  const text = (formula: Formula): string => quorumText(formula, system);
  return {
    label: `reads \`${reads.name}\`, writes \`${writes.name}\``,
    value: known
      .map(
        ({ share, load, capacity }) =>
          `${formatRatio(share)} reads: load ${formatRatio(load)}${Number.isFinite(capacity) ? `, at most ${formatRate(capacity)}` : ''}`,
      )
      .join('; '),
    notes: [
      ...(half === undefined
        ? []
        : [`Best strategy with 50% reads: read from ${words(half, 'reads')}; write to ${words(half, 'writes')}.`]),
      ...(better === null
        ? []
        : [
            `The same nodes could handle ${formatNumber(better.times)}× the throughput at 50% reads, and tolerate as many failures, with other quorums: reads \`${text(better.reads)}\`, writes \`${text(dual(better.reads))}\`.`,
          ]),
    ],
    data: {
      reads: reads.name,
      writes: writes.name,
      shares: known.map(({ share, load, capacity, strategy, numbered }) => ({
        reads: share,
        load,
        capacity: Number.isFinite(capacity) ? capacity : null,
        readStrategy: choicesData(strategy.choices.reads, numbered),
        writeStrategy: choicesData(strategy.choices.writes, numbered),
      })),
      better: better === null ? null : { times: better.times, reads: text(better.reads), writes: text(dual(better.reads)) },
    },
  };
}

/** Pairs of different quorum systems in `intersect(A, B)`, each once, in the order of the requirements. */
function pairsOf({ system, deployment }: CardSubject, systems: readonly Named[]): (readonly [Named, Named])[] {
  const pairs = new Map<string, readonly [Named, Named]>();
  const visit = (code: unknown): void => {
    if (Array.isArray(code)) {
      for (const part of code) visit(part);
      return;
    }
    if (typeof code !== 'object' || code === null) return;
    if ('kind' in code && code.kind === 'intrinsic') {
      const { name, arguments: [one, two, ...more] = [] } = code as Expression & { kind: 'intrinsic' };
      const first = systems.find((known) => one?.kind === 'quorum' && known.name === one.name);
      const second = systems.find((known) => two?.kind === 'quorum' && known.name === two.name);
      if (name === 'intersect' && more.length === 0 && first && second && first !== second)
        pairs.set(`${first.name},${second.name}`, [first, second]);
    }
    for (const part of Object.values(code)) visit(part);
  };
  visit(system.protocols[deployment.protocol]?.requirements.map(({ condition }) => condition));
  return [...pairs.values()];
}

/** The maximum number of a strategy's choices to include in a row's data. */
const maxChoices = 20;

function choicesData(choices: readonly Choice[], system: DeployedStrategy['numbered']): CardData {
  return choices.slice(0, maxChoices).map(({ orbit, probability }) => ({
    probability,
    quorums: orbit.ways,
    quorum: nodeNames(system, orbit.example),
  }));
}
