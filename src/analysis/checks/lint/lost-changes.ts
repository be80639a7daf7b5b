import { type Span, spanNear } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { blocksOf, childrenOf, expressionsOf } from '../../../language/model/walk.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { contentsOf } from './contents.ts';
import { removal } from './fixes.ts';

type Assignment = Statement & { readonly kind: 'assign' };

/** A read of a local variable, or of one of its fields. */
interface Read {
  readonly name: string;
  readonly field: string | null;
  readonly at: number;
}

/** An assignment to a local variable, and the outermost loop that carries the new value into its next iteration. */
interface Change {
  readonly statement: Assignment;
  readonly declared: Statement & { readonly kind: 'let' };
  readonly loop: Span | null;
}

/**
 * DS4029: a dead store to a local variable. Usually it was meant for the state that the variable was copied from,
 * because in other languages `let job = jobs[id]` refers to the entry.
 */
export function lostChanges(protocol: ProtocolCode): Finding[] {
  return [...protocol.handlers, ...protocol.functions].flatMap(({ body }) => {
    const changes = contentsOf(body).statements.some(changesLocal) ? changesIn(body) : [];
    if (changes.length === 0) return [];
    const reads = readsIn(body);
    return changes.filter((change) => !reads.some((read) => sees(read, change))).map(findingFor);
  });
}

const changesLocal = (statement: Statement): boolean => statement.kind === 'assign' && statement.place.root.kind === 'local';

function changesIn(body: readonly Statement[]): Change[] {
  const found: Change[] = [];
  const visit = (statements: readonly Statement[], outer: ReadonlyMap<string, Change['declared']>, loops: readonly Span[]): void => {
    const known = new Map(outer);
    for (const statement of statements) {
      if (statement.kind === 'let') known.set(statement.name, statement);
      if (statement.kind === 'assign' && statement.place.root.kind === 'local') {
        const declared = known.get(statement.place.root.name);
        if (declared) found.push({ statement, declared, loop: loops.find((loop) => declared.span.start < loop.start) ?? null });
      }
      for (const block of blocksOf(statement)) visit(block, known, statement.kind === 'for' ? [...loops, statement.span] : loops);
    }
  };
  visit(body, new Map(), []);
  return found;
}

function readsIn(body: readonly Statement[]): Read[] {
  const found: Read[] = [];
  const look = (expression: Expression): void => {
    if (expression.kind === 'field' && expression.object.kind === 'local') {
      found.push({ name: expression.object.name, field: expression.name, at: expression.span.start });
      return;
    }
    if (expression.kind === 'local') found.push({ name: expression.name, field: null, at: expression.span.start });
    for (const child of childrenOf(expression)) look(child);
  };
  const visit = (statement: Statement): void => {
    for (const expression of expressionsOf(statement)) look(expression);
    for (const block of blocksOf(statement)) block.forEach(visit);
  };
  body.forEach(visit);
  return found;
}

function sees({ name, field, at }: Read, { statement: { place, span }, loop }: Change): boolean {
  const [step] = place.steps;
  if (name !== place.root.name || (field !== null && step?.kind === 'field' && step.name !== field)) return false;
  return at >= span.end || (loop !== null && at >= loop.start);
}

function findingFor({ statement: { place, span }, declared }: Change): Finding {
  const { name } = place.root;
  const source = sourceOf(declared.value);
  if (source === null) {
    return {
      code: 'DS4029',
      severity: 'information',
      span,
      message: `Nothing reads \`${name}\` after this change.`,
      why: 'A local variable is gone when its block ends.',
      help: `Use \`${name}\` afterwards, or remove the line.`,
      fixes: [removal('Remove it', span)],
      tags: ['unnecessary'],
    };
  }
  const original = isPlace(declared.value) ? asWritten(declared.value) : null;
  const written = original === null || original.includes('…') ? null : original;
  return {
    code: 'DS4029',
    severity: 'warning',
    span,
    message: `This doesn't change \`${source}\`: \`${name}\` is a copy, and nothing reads it afterwards.`,
    why: 'Records and collections are values. `let` and `=` copy them.',
    help: written === null ? `Change \`${source}\` itself.` : `Change the state itself: write \`${written}\` instead of \`${name}\`.`,
    labels: [{ span: declared.span, message: 'copied here' }],
    fixes:
      written === null
        ? []
        : [
            {
              title: `Change \`${written}\` instead`,
              edits: [{ span: spanNear(place.span, { end: place.span.start + name.length }), text: written }],
            },
          ],
  };
}

/** The state variable that a value is copied from, as a whole or as an element or field. */
function sourceOf(value: Expression): string | null {
  if (value.kind === 'state') return value.name;
  if (value.kind === 'convert') return sourceOf(value.value);
  if (value.kind === 'index' || value.kind === 'field') return sourceOf(value.object);
  const gives = value.kind === 'method' && ['get', 'find', 'first', 'last', 'or', 'values'].includes(value.method);
  return gives ? sourceOf(value.receiver) : null;
}

/** Whether the expression can be assigned to: a state variable, followed by any indices and fields. */
function isPlace(value: Expression): boolean {
  return value.kind === 'state' || ((value.kind === 'index' || value.kind === 'field') && isPlace(value.object));
}
