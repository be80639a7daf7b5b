import { listLinks } from '../../analysis/scorecard/units/links.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { contains, fixedSpan, type Span } from '../../base/source.ts';
import { strongComponents } from '../../base/strong-components.ts';
import type { Finding, TextEdit } from '../../findings/finding.ts';
import { spanOf } from '../../language/frontend/syntax.ts';
import type { System } from '../../language/model/system.ts';
import { sharesLines } from '../copies/owners.ts';
import { problemsOf } from './search.ts';
import { subjectOf, suspectsOf } from './suspects.ts';
import type { Subject, Version } from './trials.ts';

/* Cuts the text of a system into parts whose problems have nothing to do with each other, so that a trial checks only one. */

/** A name that isn't the label of an argument. */
export const namePattern: RegExp = /[\p{L}\p{N}_]+(?![\p{L}\p{N}_]|\s*:)/gu;

export interface Part {
  readonly text: string;
  /** The problems of the whole system that it should have. */
  readonly problems: readonly Finding[];
  /** The same edit in the whole text. */
  placeInWhole(edit: TextEdit): TextEdit;
}

/** Members that go with what they name, that no check of a goal reads, and that a part has only if it relies on them. */
const attached: readonly string[] = ['Standby', 'Backup', 'Rebuild', 'Assume', 'Dependencies', 'Workload', 'Accept', 'Change'];
const unread: readonly string[] = ['Scenario', 'Exploration', 'AcceptUnchecked'];
const named: readonly string[] = ['Service', 'External', 'Run', 'NodeGroup'];

/** Empty if it isn't worth dividing. */
export function divideSystem({ workspace, uri, text, name }: Subject, version: Version): Part[] {
  const { system } = version;
  const problems = problemsOf(version);
  const declared = workspace.check(uri).ast.declarations.find((each) => each.$type === 'System' && each.name === name);
  if (declared?.$type !== 'System' || !system.network.complete || system.deployments.some(({ goal }) => goal)) return [];
  // Lines can only be cut out of a system that has them all in its own text.
  if (sharesLines([version.checked]) || problems.some((problem) => subjectOf(system, problem) < 0)) return [];
  const members = new Members(
    text,
    system,
    declared.members.map((member) => ({ type: member.$type, span: fixedSpan(spanOf(member)) })),
  );
  const kept = groupProblems(version, problems).map((own) => ({ own, indices: members.close(own.map((each) => subjectOf(system, each))) }));
  if (kept.length === 1 && 2 * (kept[0]?.indices.length ?? 0) > declared.members.length) return [];
  return kept.map(({ own, indices }) => ({ ...members.cutOut(indices), problems: own }));
}

/** Problems belong together if one of them points to nodes that the other relies on. */
function groupProblems(version: Version, problems: readonly Finding[]): Finding[][] {
  const { system } = version;
  const links = listLinks(system);
  const { services, deployments } = system;
  const owners = new Map<number, number[]>();
  for (const [at, problem] of problems.entries()) {
    const suspects = suspectsOf(version, [problem]);
    const parts = [
      subjectOf(system, problem),
      ...[...suspects.deployments.keys()].map((index) => services.length + index),
      ...[...suspects.groups].map((index) => services.length + deployments.length + index),
    ];
    for (const part of parts) getOrInsert(owners, part, () => []).push(at);
  }
  const related = problems.map((): number[] => []);
  for (const [at, problem] of problems.entries()) {
    for (const other of reach([subjectOf(system, problem)], links).flatMap((part) => owners.get(part)?.[0] ?? [])) {
      related[at]?.push(other);
      related[other]?.push(at);
    }
  }
  const groups = [...strongComponents(problems.keys(), (at) => related[at] ?? [])];
  return groups.map((group) => group.sort((a, b) => a - b).map((at) => problems[at] as Finding));
}

function reach(roots: readonly number[], links: readonly (readonly number[])[]): number[] {
  const reached = new Set(roots);
  for (const each of reached) for (const next of links[each] ?? []) reached.add(next);
  return [...reached];
}

/** The declarations inside a system, and what each needs beside it. */
class Members {
  private readonly links: number[][];
  /** The member of each service, deployment and node group. */
  private readonly places: readonly number[];
  private readonly common: readonly number[];

  constructor(
    private readonly text: string,
    system: System,
    private readonly members: readonly { readonly type: string; readonly span: Span }[],
  ) {
    const declarations = [...system.services, ...system.deployments, ...system.groups];
    const places = declarations.map(({ nameSpan }) => members.findIndex(({ span }) => contains(span, nameSpan)));
    const byName = Map.groupBy(declarations.entries(), ([, each]) => ('called' in each ? each.called : each.name));
    const mentions = members.map(({ span }) =>
      [...text.slice(span.start, span.end).matchAll(namePattern)]
        .flatMap(([name]) => byName.get(name) ?? [])
        .map(([at]) => places[at] as number),
    );
    this.places = places;
    this.links = mentions.map((each) => [...each]);
    this.common = members.flatMap(({ type }, at) => ([...attached, ...unread, ...named].includes(type) ? [] : at));
    for (const [at, { type }] of members.entries())
      if (attached.includes(type)) for (const other of mentions[at] ?? []) this.links[other]?.push(at);
    for (const [at, others] of listLinks(system).entries())
      this.links[places[at] as number]?.push(...others.map((other) => places[other] as number));
  }

  /** The members that these services and deployments need, in their order. */
  close(components: readonly number[]): number[] {
    return reach([...this.common, ...components.map((each) => this.places[each] as number)], this.links).sort((a, b) => a - b);
  }

  /** The file with only these members. Each keeps the comments before it. */
  cutOut(indices: readonly number[]): Omit<Part, 'problems'> {
    const { text, members } = this;
    const first = members[0]?.span.start ?? 0;
    const endOf = (at: number): number => members[at]?.span.end ?? first;
    const ranges = [[0, first], ...indices.map((at) => [endOf(at - 1), endOf(at)]), [endOf(members.length - 1), text.length]] as [
      number,
      number,
    ][];
    const placeInWhole = ({ span: { uri, start, end }, text }: TextEdit): TextEdit => {
      let [shift, length] = [0, 0];
      for (const [from, to] of ranges) {
        shift = from - length;
        length += to - from;
        if (end <= length) break;
      }
      return { span: { uri, start: start + shift, end: end + shift }, text };
    };
    return { text: ranges.map((range) => text.slice(...range)).join(''), placeInWhole };
  }
}
