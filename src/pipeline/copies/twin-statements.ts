import { familyOf, foldNames } from '../../base/copy-names.ts';
import { listed } from '../../base/units.ts';
import type { Statement } from '../../findings/statement.ts';
import type { CheckedSystem } from '../api.ts';
import { foldTwinGaps } from './twin-gaps.ts';

/** The statement of one copy, without the name of its subject. */
interface Twin {
  readonly name: string;
  readonly predicate: string;
  /** What must be equal besides. */
  readonly figures: unknown;
}

/** Of the claims, risks and gaps that equal copies share, the first stands for all in a brief summary, and the others become details. */
export function foldTwins({ code: { copies }, services }: CheckedSystem, statements: readonly Statement[]): Statement[] {
  if (!copies) return [...statements];
  const claims = new Map(services.map(({ name, predicate }) => [name, predicate]));
  const readTwin = ({ kind, service, recovery, risk, parts, isDetail, isTriggered }: Statement): Twin | null => {
    const claim = claims.get(service ?? '');
    if (isDetail) return null;
    if (kind === 'risk' && risk && parts)
      return { name: risk.deployment, predicate: parts.predicate, figures: [risk.faultModels, isTriggered] };
    const figures = recovery?.map(({ faultModel, downtime, loss }) => [
      faultModel,
      downtime.value,
      downtime.meetsGoal,
      loss.value,
      loss.meetsGoal,
    ]);
    return kind === 'holds' && service && claim ? { name: service, predicate: claim, figures } : null;
  };
  const twins = new Map(statements.map((statement) => [statement, readTwin(statement)]));
  const keyOf = (statement: Statement): Statement | string => {
    const twin = twins.get(statement);
    return twin ? JSON.stringify([statement.kind, familyOf(copies, twin.name), twin.predicate, twin.figures]) : statement;
  };
  const folded = new Map<Statement, Statement>();
  for (const [first, ...others] of Map.groupBy(statements, keyOf).values()) {
    if (!first || others.length === 0) continue;
    const all = [first, ...others].map((each) => twins.get(each) as Twin);
    const names = foldNames(
      copies,
      all.map(({ name }) => name),
    );
    const subject = names.length === 1 ? listed(names) : `each of ${listed(names)}`;
    const { predicate } = all[0] as Twin;
    folded.set(first, {
      ...first,
      forTwins: { subject, text: `${subject} ${predicate}`, others, ...(names.length === 1 && { path: names[0] as string }) },
    });
    for (const other of others) folded.set(other, { ...other, isDetail: true, isTwin: true });
  }
  return foldTwinGaps(
    copies,
    statements.map((statement) => folded.get(statement) ?? statement),
  );
}
