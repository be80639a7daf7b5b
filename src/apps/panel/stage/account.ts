// The explanation of a harm, with its names resolved, so that the words and the picture number and mark the same things.

import type { Explanation, Fact, FactOf } from '../../../findings/explanation/explanation.ts';
import { unpackInfinities } from '../../../findings/explanation/infinities.ts';
import type { Box } from '../../../output/diagram/diagram.ts';
import type { PlayedRun, TopologyView } from '../../../output/editor-api/view-model.ts';

export interface NumberedFact {
  /** From 1. */
  readonly number: number;
  readonly fact: Fact;
  /** Of nodes, groups, zones and components. */
  readonly names: readonly string[];
  /** Those that it names one by one, or else those that it is about. */
  readonly nodes: readonly number[];
}

/** The drawer has the others. */
const maxFacts = 3;
/** A sentence only counts longer lists. */
const maxNamed = 5;

/** These say when something happens or what was expected, which the timeline shows, and not why. */
const timelineKinds: readonly Fact['kind'][] = ['injected', 'outage-period', 'failure-period', 'no-answers', 'expected', 'never-answered'];

export class Account {
  readonly facts: readonly NumberedFact[];
  /** The nodes that the headline names, and then those of the facts. */
  readonly named: ReadonlySet<number>;

  /** The nodes that the faults of the headline name. */
  private readonly hit: ReadonlySet<number>;

  constructor(
    readonly explanation: Explanation | undefined,
    { nodes }: Pick<TopologyView, 'nodes'>,
  ) {
    const indices = new Map(nodes.map(({ name }, node) => [name, node]));
    const find = (names: readonly string[]): number[] => names.flatMap((name) => indices.get(name) ?? []);
    this.facts = listLeadingFacts(explanation?.facts ?? []).map((fact, at) => {
      const names = listNames(fact);
      const own = find(names);
      return { number: at + 1, fact, names, nodes: own.length > 0 ? own : find(fact.nodes ?? fact.links?.flat() ?? []) };
    });
    this.hit = new Set(find(explanation?.trigger.faults.flatMap(({ names }) => names) ?? []));
    const missing = listMissedTurns(explanation).map(({ members }) => members.map(({ name }) => name));
    const lists = [...(explanation ? listHeadlineNames(explanation) : []), ...missing, ...this.facts.map(({ names }) => names)];
    this.named = new Set(lists.map(find).flatMap((list) => (list.length <= maxNamed + 1 ? list : [])));
  }

  /** The numbers of the facts by the card that they are about, or else that of the subject. */
  assignTo(boxes: readonly Box[]): Map<Box | undefined, number[]> {
    const findNamed = (names: readonly (string | undefined)[]): Box | undefined =>
      names.map((wanted) => boxes.find(({ name }) => name === wanted)).find(Boolean);
    const blamed = boxes.filter((box) => this.isHit(box));
    const findBox = ({ fact, names, nodes }: NumberedFact): Box | undefined =>
      blamed.find(({ name }) => fact.kind === 'pile-up' && names.includes(name)) ??
      findNamed(names) ??
      boxes.findLast((box) => box.nodes.includes(nodes[0] ?? -1)) ??
      findNamed([this.explanation?.subject.name]) ??
      boxes[0];
    return new Map([...Map.groupBy(this.facts, findBox)].map(([box, facts]) => [box, facts.map(({ number }) => number)]));
  }

  /** How much the words blame a box. Later facts are nearer to the root, and of the boxes of one fact, that with the fault is. */
  weighBlame(box: Box): number {
    if (box.name === this.explanation?.subject.name) return 0;
    const { number = 0 } = this.facts.findLast(({ fact, names }) => fact.kind !== 'needs' && names.includes(box.name)) ?? {};
    return number && number + Number(this.isHit(box)) / 2;
  }

  private isHit({ nodes }: Box): boolean {
    return nodes.some((node) => this.hit.has(node));
  }

  numbersOf(...kinds: readonly Fact['kind'][]): number[] {
    return this.facts.filter(({ fact }) => kinds.includes(fact.kind)).map(({ number }) => number);
  }
}

/** What users saw while a liveness property broke says more than the property does. */
export function explainRun({ summary, cause }: Pick<PlayedRun, 'summary' | 'cause'>): Explanation | undefined {
  const summed = unpackInfinities(summary?.explanation);
  return summary?.isInferred || summary?.explainsDelay || summed?.facts.some(({ kind }) => kind === 'split-layer')
    ? summed
    : (cause?.explanation ?? summed);
}

/** The calls that conflict with each other, if the headline is about a property. */
export function listWrongAnswers({ run }: { readonly run: PlayedRun }): { readonly node: number; readonly at: number }[] {
  const answers = run.summary?.explanation?.asides?.filter((fact) => fact.kind === 'wrong-answer') ?? [];
  return answers.map(({ client, at = 0 }) => ({ node: run.topology.nodes.findIndex(({ name }) => name === client), at }));
}

/** Without a quorum, every member misses its turns. */
export function listMissedTurns(explanation: Explanation | undefined): FactOf<'missed-turns'>[] {
  const { facts = [], asides = [] } = explanation ?? {};
  return [...facts, ...(facts.some(({ kind }) => kind === 'too-few') ? [] : asides)].filter((fact) => fact.kind === 'missed-turns');
}

/** A protocol's rule gives way to two facts with a figure about the user's system. A long chain keeps its start and its root. */
export function listLeadingFacts<Told extends Pick<Fact, 'kind'>>(facts: readonly Told[]): Told[] {
  const effects = facts.filter(({ kind }) => !timelineKinds.includes(kind));
  const specific = effects.filter(({ kind }) => kind !== 'authored');
  const kept = specific.length >= 2 && specific.some(({ kind }) => kind !== 'needs' && kind !== 'down') ? specific : effects;
  // In a step of a change, what is absent says more than who needs it.
  const told = kept.length > maxFacts && kept[0]?.kind === 'plan-step' ? kept.filter(({ kind }) => kind !== 'needs') : kept;
  return told.toSpliced(1, Math.max(0, told.length - maxFacts));
}

function listHeadlineNames({ subject, outcome, trigger }: Explanation): string[][] {
  const ofFaults = trigger.faults.map(({ names }) => names.flatMap(splitLink));
  return [[subject.name, ...(outcome.kind === 'saturated' ? [outcome.to] : [])], ...ofFaults];
}

/** The fields in which facts have the user's names, with the actor first. */
const nameFields: readonly string[] = [
  'chain',
  'sender',
  'client',
  'name',
  'names',
  'senders',
  'from',
  'to',
  'via',
  'link',
  'store',
  'awaited',
];

function listNames(fact: Fact): string[] {
  if (fact.kind === 'last-reached' && fact.last) return [fact.last.name];
  const fields = new Map<string, unknown>(Object.entries(fact));
  return nameFields.flatMap((field) => fields.get(field)).flatMap((value) => (typeof value === 'string' ? splitLink(value) : []));
}

function splitLink(name: string): string[] {
  return name.split(/ -[->] /);
}
