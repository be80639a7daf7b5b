import { getOrInsert } from '../../../base/get-or-insert.ts';
import { spanNear } from '../../../base/source.ts';
import type { TextEdit } from '../../../findings/finding.ts';
import type * as ast from '../generated/ast.ts';
import { spanOf, textOf } from '../syntax.ts';
import type { SystemContext } from './system-context.ts';

/** `requires rto <= …` or `requires rpo <= …`, which only a `survives` line can state. */
interface RecoveryLine {
  readonly line: ast.Goal;
  readonly name: string;
  readonly limit: ast.Expression;
}

function readRecoveryLine(line: ast.Goal): RecoveryLine | null {
  const { condition } = line;
  if (condition?.$type !== 'Binary' || condition.left.$type !== 'NameUse' || !/^r[tp]o$/i.test(condition.left.name)) return null;
  return { line, name: condition.left.name.toLowerCase(), limit: condition.right };
}

export function isRecoveryLine(line: ast.Goal): boolean {
  return readRecoveryLine(line) !== null;
}

/** Reports the recovery goals of one block, once for all lines that are about the same fault models. */
export function reportRecoveryLines(goals: readonly ast.Goal[], service: ast.Service | null, system: SystemContext): void {
  const { context, faultModels } = system;
  const stated = service?.lines.filter((line) => line.$type === 'Survives') ?? [];
  const remove = ({ line }: RecoveryLine): TextEdit => ({
    span: spanNear(spanOf(line), {
      start: context
        .textAround(spanOf(line))
        .slice(0, spanOf(line).start)
        .replace(/\r?\n?[ \t]{0,80}$/, '').length,
    }),
    text: '',
  });
  const lines = goals.flatMap((line) => readRecoveryLine(line) ?? []);
  for (const [named, same] of Map.groupBy(lines, ({ line }) => listNames(line))) {
    const [first, ...others] = same as [RecoveryLine, ...RecoveryLine[]];
    const isNamed = ({ faults }: ast.FaultModelUse): boolean => first.line.models.some((use) => use.faults === faults);
    const extended = stated.filter(({ models }) => named === '' || models.some(isNamed));
    const models = named || [...faultModels.keys()].join(', ');
    const text = writeSurvives(models || 'ZoneLoss', [], same);
    const merged = extended.map((line) => ({
      span: spanOf(line),
      text: writeSurvives(listNames(line), line.attributes?.items ?? [], same),
    }));
    const edits = merged.length > 0 ? [...merged, ...same.map(remove)] : [{ span: spanOf(first.line), text }, ...others.map(remove)];
    context.error('DS1270', spanOf(first.line), 'goals for recovery go in a `survives` line', {
      help: advise(text, service, models),
      fixes: service && models ? [{ title: `Write \`${edits[0]?.text}\``, edits, preferred: true }] : [],
    });
  }
}

function advise(text: string, service: ast.Service | null, models: string): string {
  if (!service) return `Write \`${text}\` in a service. To limit outages without allowing any, write \`requires downtime <= …\`.`;
  return models ? 'Name every fault model that the service must survive.' : `Declare a fault model, and write \`${text}\`.`;
}

function listNames({ models }: ast.Goal | ast.Survives): string {
  return models.map(textOf).join(', ');
}

/** A goal that the line already has is more specific, so it stays. */
function writeSurvives(models: string, written: readonly ast.Attribute[], goals: readonly RecoveryLine[]): string {
  const limits = new Map<string, ast.Expression>(written.map(({ name, value }) => [name, value]));
  for (const { name, limit } of goals) getOrInsert(limits, name, () => limit);
  return `survives ${models} with (${[...limits].map(([name, value]) => `${name}: ${textOf(value)}`).join(', ')})`;
}
