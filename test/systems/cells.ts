/* The table of cells of a design: one goal of one subject under one fault model. */
import type { LoadMiss } from '../../src/analysis/engine/assessment.ts';
import { Engine } from '../../src/analysis/engine/engine.ts';
import type { FactsOptions } from '../../src/analysis/facts/facts.ts';
import { goalKinds } from '../../src/analysis/goals/index.ts';
import type { GoalKind } from '../../src/analysis/scorecard/goal-kind.ts';
import { type Score, Scorecard } from '../../src/analysis/scorecard/scorecard.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import { fileWith } from '../support/replays.ts';
import type { Design } from './design.ts';
import { textOf } from './print.ts';

export function cardOf(design: Design | string, options: FactsOptions = { effort: 5 }): Scorecard {
  const { systems, findings } = fileWith(typeof design === 'string' ? design : textOf(design));
  const expansion = systems[0] && expand(systems[0]);
  if (!expansion?.system) throw new Error([...findings, ...(expansion?.findings ?? [])].map(({ message }) => message).join('\n'));
  return new Scorecard(new Engine(expansion.system, options), systems[0]!.acceptances);
}

export type Cells = Readonly<Record<string, Score['verdict']['kind']>>;

type Question = () => (readonly [string, Score['verdict']])[];

function listQuestions<Subject extends { readonly name: string } | { readonly called: string }>(
  card: Scorecard,
  kinds: readonly GoalKind<Subject>[],
  subjects: readonly Subject[],
): Question[] {
  const ask = (subject: Subject, kind: GoalKind<Subject>) =>
    card.get(kind, subject).flatMap((score) => {
      // A goal for load has one score for all fault models.
      const cases = 'cases' in score ? (score.cases as Score[]) : [score];
      return cases.map(
        ({ faults, verdict }) =>
          [`${'name' in subject ? subject.name : subject.called}: ${kind.noun} ${score.part} under ${faults?.name}`, verdict] as const,
      );
    });
  return subjects.flatMap((subject) => kinds.map((kind) => () => ask(subject, kind)));
}

/** Several scores with one key, such as the requirements of a deployment, count as the worst of them. */
export function cellsOf(card: Scorecard, order: (questions: Question[]) => Question[] = (same) => same): Cells {
  const { services, deployments } = card.system;
  const own = services.filter(({ external }) => external === null);
  const questions = [...listQuestions(card, goalKinds.deployment, deployments), ...listQuestions(card, goalKinds.service, own)];
  const answers = order(questions).flatMap((ask) => ask());
  const ranks = ['holds', 'open', 'breaks'];
  return Object.fromEntries(
    answers.map(([key, { kind }]) => [key, kind] as const).sort((a, b) => ranks.indexOf(a[1]) - ranks.indexOf(b[1])),
  );
}

export function assess({ engine, system }: Scorecard, service: string, model: string) {
  const isNamed = (wanted: string) => (each: { readonly name: string }) => each.name === wanted;
  return engine.assess(system.services.findIndex(isNamed(service)), system.faultModels.find(isNamed(model))!);
}

export function findWorstLatency(card: Scorecard, service: string, model: string): LoadMiss | null {
  return assess(card, service, model).load?.worst('mean') ?? null;
}
