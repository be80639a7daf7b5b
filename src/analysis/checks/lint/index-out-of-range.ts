import { type Span, spanAfter } from '../../../base/source.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { blocksOf, childrenOf, expressionsOf, walkExpression } from '../../../language/model/walk.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { contentsOf } from './contents.ts';
import { pureExpressionsOf } from './pure-expressions.ts';

type Range = Expression & { readonly kind: 'binary' };

/** For each variable that ranges up to the size of a list, the name of the list and the end of the range. */
type Bounds = ReadonlyMap<string, { readonly list: string; readonly end: Expression }>;

const noBounds: Bounds = new Map();
const connectives: ReadonlySet<string> = new Set(['and', 'or', 'implies']);

/** DS4032: an index that is always out of range. Other languages count negative indices from the end, or exclude a range's end. */
export function indicesOutOfRange(protocol: ProtocolCode): Finding[] {
  const reading = new IndexChecker();
  for (const expression of pureExpressionsOf(protocol)) reading.expression(expression, noBounds);
  for (const { body } of [...protocol.handlers, ...protocol.functions]) {
    const { statements, expressions } = contentsOf(body);
    if (expressions.some(readsElement) || statements.some(writesElement)) reading.block(body, noBounds);
  }
  return reading.findings;
}

const readsElement = (part: Expression): boolean => part.kind === 'index' && part.object.type.kind === 'List';

function writesElement(statement: Statement): boolean {
  const step = statement.kind === 'assign' ? statement.place.steps[0] : undefined;
  return step?.kind === 'index' && step.container.kind === 'List';
}

class IndexChecker {
  readonly findings: Finding[] = [];
  private readonly reported = new Set<Expression>();

  block(statements: readonly Statement[], bounds: Bounds): void {
    for (const statement of statements) {
      let inner = bounds;
      if (statement.kind === 'for' && !mayGrow(statement.domain, statement.body))
        inner = within(statement.variable, statement.domain, bounds);
      if (statement.kind === 'if') inner = without(bounds, statement.condition);
      if (statement.kind === 'assign') this.place(statement, bounds);
      for (const expression of expressionsOf(statement)) this.expression(expression, bounds);
      for (const block of blocksOf(statement)) this.block(block, inner);
    }
  }

  expression(expression: Expression, bounds: Bounds): void {
    if (expression.kind === 'index' && expression.object.type.kind === 'List') {
      this.index(listName(expression.object), expression.index, expression.span, bounds);
    }
    if (expression.kind === 'method') {
      // `(0..xs.size).map(i => xs[i])`
      for (const argument of expression.arguments) {
        const variable = argument.kind === 'lambda' ? argument.parameters[0] : undefined;
        this.expression(argument, variable === undefined ? bounds : within(variable, expression.receiver, bounds));
      }
      this.expression(expression.receiver, bounds);
    } else if (expression.kind === 'quantifier') {
      this.expression(expression.domain, bounds);
      this.expression(expression.body, within(expression.variable, expression.domain, bounds));
    } else {
      // A condition that mentions the index may keep it in range.
      const children = childrenOf(expression);
      const guards = expression.kind === 'conditional' || (expression.kind === 'binary' && connectives.has(expression.operator));
      for (let at = 0; at < children.length; at++) {
        this.expression(children[at] as Expression, guards && at > 0 ? without(bounds, children[0] as Expression) : bounds);
      }
    }
  }

  private place({ place }: Statement & { readonly kind: 'assign' }, bounds: Bounds): void {
    const [step] = place.steps;
    if (step?.kind === 'index' && step.container.kind === 'List') this.index(place.root.name, step.index, null, bounds);
  }

  /** @param whole the span of `list[index]` if the element is read, or null if it is written. */
  private index(list: string | null, index: Expression, whole: Span | null, bounds: Bounds): void {
    if (list === null) return;
    const behind = negative(index);
    if (behind !== null) {
      const text = behind === 1 && whole ? `${list}.last` : `${list}[${list}.size - ${behind}]`;
      this.report(index, `\`${list}[-${behind}]\` stops the run: an index counts from the start, and the first is 0.`, whole, text);
    } else if (sizeOf(index) === list) {
      const text = whole ? `${list}.last` : `${list} += …`;
      this.report(index, `\`${list}[${asWritten(index)}]\` stops the run: the last index is \`${list}.size - 1\`.`, whole, text);
    } else if (index.type.kind === 'Range' && index.kind === 'binary') {
      this.slice(list, index as Range, whole);
    } else if (index.kind === 'local') {
      const bound = bounds.get(index.name);
      if (bound?.list !== list || this.reported.has(bound.end)) return;
      this.reported.add(bound.end);
      const size = asWritten(bound.end);
      this.findings.push({
        ...common,
        span: bound.end.span,
        message: `The last \`${index.name}\` is outside of \`${list}\`, and stops the run: a range includes both ends.`,
        help: `Write \`${size} - 1\`. To loop over a list with its indices, write \`for i, x in xs\`.`,
        labels: [{ span: index.span, message: 'used as an index here' }],
        fixes: [
          {
            title: `Write \`${size} - 1\``,
            edits: [{ span: spanAfter(bound.end.span), text: ' - 1' }],
            preferred: true,
          },
        ],
      });
    }
  }

  private slice(list: string, { left, right }: Range, whole: Span | null): void {
    const behind = negative(right);
    const isAll = left.kind === 'literal' && left.value === 0;
    if (sizeOf(right) === list) {
      const text = isAll ? list : `${list}.drop(${asWritten(left)})`;
      this.report(right, `This slice ends outside of \`${list}\`, and stops the run: a range includes both ends.`, whole, text);
    } else if (behind !== null) {
      const text = isAll ? `${list}.take(${list}.size - ${behind})` : null;
      this.report(right, `This slice is always empty: \`-${behind}\` doesn't count from the end of \`${list}\`.`, whole, text);
    }
  }

  private report({ span }: Expression, message: string, whole: Span | null, text: string | null): void {
    const fixes: Fix[] = whole && text ? [{ title: `Write \`${text}\``, edits: [{ span: whole, text }], preferred: true }] : [];
    this.findings.push({ ...common, span, message, help: text ? `Write \`${text}\`.` : 'Count from the start.', fixes });
  }
}

const common = { code: 'DS4032', severity: 'warning' } as const;

/** Extends the bounds with a variable that iterates over `domain`. */
function within(variable: string, domain: Expression, bounds: Bounds): Bounds {
  const range = domain.kind === 'convert' ? domain.value : domain;
  const list = range.kind === 'binary' && range.operator === '..' ? sizeOf(range.right) : null;
  return list === null ? bounds : new Map(bounds).set(variable, { list, end: (range as Range).right });
}

function without(bounds: Bounds, condition: Expression): Bounds {
  if (bounds.size === 0) return bounds;
  const left = new Map(bounds);
  walkExpression(condition, (part) => {
    if (part.kind === 'local') left.delete(part.name);
  });
  return left;
}

/** Whether a loop's body changes the list whose size ends its range. */
function mayGrow(domain: Expression, body: readonly Statement[]): boolean {
  const list = domain.kind === 'binary' ? sizeOf(domain.right) : null;
  return contentsOf(body).statements.some(
    (each) => each.kind === 'do' || (each.kind === 'assign' && each.place.steps.length === 0 && each.place.root.name === list),
  );
}

/** The name of the list or set whose size the expression is, if any. */
function sizeOf(expression: Expression): string | null {
  if (expression.kind === 'given' && expression.name === 'n') return 'members';
  return expression.kind === 'method' && expression.method === 'size' ? listName(expression.receiver) : null;
}

/** The source text of a list if it consists only of names, and otherwise null. Sets of nodes count too, as in `members[i]`. */
function listName(list: Expression): string | null {
  if (list.kind === 'method' && list.method === 'to_list') return listName(list.receiver);
  const text = asWritten(list);
  return /^[\w.]+$/.test(text) ? text : null;
}

/** The magnitude of a negative literal, such as 2 for `-2`, or null for any other expression. */
function negative(expression: Expression): number | null {
  if (expression.kind === 'literal') return typeof expression.value === 'number' && expression.value < 0 ? -expression.value : null;
  const { operand } = expression.kind === 'unary' && expression.operator === '-' ? expression : { operand: null };
  return operand?.kind === 'literal' && typeof operand.value === 'number' && operand.value > 0 ? operand.value : null;
}
