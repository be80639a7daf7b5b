import type { ShowCode } from '../../model/code.ts';
import { shownMember } from '../../model/show.ts';
import type { Argument, Show } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf } from '../syntax.ts';
import type { Environment } from '../types/environment.ts';
import { BOOL, NODE } from '../types/type.ts';
import { type Elaboration, wordDeclaration } from './context.ts';
import { elaborateExpression, elaborateValue } from './expressions.ts';
import type { Scope } from './scope.ts';
import { valueSymbol } from './symbols.ts';

/** A node has room for this many labels. */
const maxLabels = 2;

interface PlacedShow {
  readonly node: Show;
  readonly role: string | null;
  /** The scope of a property. */
  readonly scope: Scope;
}

/** Elaborates the `show` lines of a protocol. Items with a mistake are reported and left out. */
export function elaborateShows(placed: readonly PlacedShow[], environment: Environment, context: Elaboration): ShowCode[] {
  const found: ShowCode[] = [];
  for (const { node, role, scope } of placed) {
    const inner = scopeOfMember(scope, role, environment);
    for (const item of node.items) {
      const code = item.value && elaborateItem(item, role, inner, environment, context);
      if (code && hasRoom(code, found, context)) found.push(code);
    }
  }
  return found;
}

/** A `show` line is a property of one member, whose variables it names as a handler does. */
function scopeOfMember(outer: Scope, role: string | null, { state }: Environment): Scope {
  const scope = outer.child();
  const self = wordDeclaration('self', {
    signature: 'self: Node',
    summary: 'The member that is shown.',
    example: 'show leader: primary == self',
  });
  scope.declare(valueSymbol(self, (span) => ({ kind: 'local', name: shownMember, type: NODE, span })));
  for (const variable of state.values()) {
    if (variable.role !== null && variable.role !== role) continue;
    const { name, type, declaration } = variable;
    scope.declare(
      valueSymbol(declaration, (span) => ({
        kind: 'remote-state',
        node: { kind: 'local', name: shownMember, type: NODE, span },
        name,
        type,
        span,
      })),
    );
  }
  return scope;
}

function elaborateItem(item: Argument, role: string | null, scope: Scope, environment: Environment, context: Elaboration): ShowCode | null {
  const span = spanOf(item);
  const { value } = item;
  const word = value.$type === 'NameUse' && !value.arguments ? value.name : undefined;
  const name = item.name ?? word;
  if (name === undefined) {
    context.error('DS1214', span, 'this label has no name', { help: 'Put a name before it, as in `height: ledger.size`.' });
    return null;
  }
  if (name === 'spread') {
    const event = environment.events.get(word ?? '');
    if (event) context.use(nameSpanOf(value), event.declaration);
    if (event) return { kind: 'spread', name: event.name, role, span };
    const advice = didYouMean(
      nearest(word ?? '', environment.events.keys()),
      spanOf(value),
      'Name the event that a member emits when it hears of an item.',
    );
    context.error('DS1001', spanOf(value), `there is no event \`${context.textOf(spanOf(value))}\``, advice);
    return null;
  }
  if (name === 'leader') return { kind: 'leader', name, role, value: elaborateExpression(value, BOOL, scope, context), span };
  const shown = elaborateValue(value, null, scope, context);
  if (name === 'keeps' && (shown.type.kind === 'Set' || shown.type.kind === 'List'))
    return { kind: 'keeps', name, role, value: shown, span };
  return { kind: name === 'decided' ? 'decided' : 'label', name, role, value: shown, span };
}

function hasRoom(code: ShowCode, earlier: readonly ShowCode[], context: Elaboration): boolean {
  const rivals = earlier.filter(({ kind, role }) => kind === code.kind && (role === null || code.role === null || role === code.role));
  const counts =
    code.role === null
      ? rivals.map(({ role }) => rivals.filter((each) => each.role === null || each.role === role).length)
      : [rivals.length];
  if (Math.max(0, ...counts) < (code.kind === 'label' ? maxLabels : 1)) return true;
  const limit = code.kind === 'label' ? 'two labels' : `one \`${code.kind}\``;
  context.error('DS1009', code.span, `a member can show only ${limit}`, {
    labels: rivals.map(({ span }) => ({ span, message: 'shown already' })),
  });
  return false;
}
