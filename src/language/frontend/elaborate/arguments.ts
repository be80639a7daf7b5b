import type { Span } from '../../../base/source.ts';
import type { Expression } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import type { Arguments, Expression as ExpressionNode } from '../generated/ast.ts';
import { settingName } from '../setting-names.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { convert } from '../types/convert.ts';
import type { FieldSymbol } from '../types/environment.ts';
import { typeToString } from '../types/type.ts';
import type { Declaration, Elaboration } from './context.ts';
import { inferExpression } from './expressions.ts';
import { runningAfter } from './narrowing.ts';
import type { Scope } from './scope.ts';

/** A parameter of a function, constructor, message or protocol. */
export interface FormalParameter {
  readonly name: string;
  /** Null accepts any type. */
  readonly type: Type | null;
  readonly required: boolean;
  /** The declaration that a named argument refers to, for navigation in the editor. */
  readonly declaration?: Declaration;
  /** Set on a product's String setting that has numbers among its values, so that they can be written without quotes. */
  readonly takesNumbers?: boolean;
  /** The texts that a product's setting allows, which can be written without quotes too. */
  readonly words?: readonly string[];
  /** The other names that users may know a product's setting by, in snake case. They are only used for suggestions. */
  readonly aliases?: readonly string[];
}

/** Elaborates the field values of a record, message, event or operation, with defaults. Returns null after reporting an error. */
export function elaborateFields(
  fields: readonly FieldSymbol[],
  given: Arguments | undefined,
  what: string,
  span: Span,
  scope: Scope,
  context: Elaboration,
): Expression[] | null {
  const parameters = fields.map(({ name, type, declaration, otherwise }) => ({ name, type, declaration, required: !otherwise }));
  const values = elaborateArguments(parameters, given, what, span, scope, context);
  return values === null ? null : values.map((value, at) => value ?? (fields[at]?.otherwise as Expression));
}

/**
 * Matches positional and named arguments to parameters, and returns one value per parameter, with null for an omitted
 * optional argument. Returns null after reporting a wrong number or name. `what` describes the callee in messages, as
 * in "message `Vote`". `omissions` are the `omits` lines of a product, which can name settings that it lacks.
 */
export function elaborateArguments(
  parameters: readonly FormalParameter[],
  given: Arguments | undefined,
  what: string,
  span: Span,
  scope: Scope,
  context: Elaboration,
  omissions: readonly string[] = [],
): (Expression | null)[] | null {
  const values: (Expression | null)[] = parameters.map(() => null);
  const items = given?.items ?? [];
  const positionOf = (name?: string): number => parameters.findIndex((parameter) => parameter.name === name);
  let wrong = false;
  let named = false;
  let surplus = 0;
  for (let at = 0; at < items.length; at++) {
    const item = items[at]!;
    // Error recovery can leave an argument without a value. The parser has already reported that.
    if (!item.value) {
      wrong = true;
      continue;
    }
    let index = at;
    if (item.name !== undefined) {
      named = true;
      index = positionOf(item.name);
      if (index < 0) {
        const omission = omissions.find((text) => text.includes(`\`${item.name}\``));
        if (omission === undefined) reportUnknownName(item.name, nameSpanOf(item), parameters, what, context);
        else {
          const help = `The model leaves out ${omission}. Remove the setting; the results won't reflect it.`;
          context.error('DS1008', nameSpanOf(item), `\`${item.name}\` is a real setting, but ${what} doesn't model it`, { help });
        }
        wrong = true;
      } else if (values[index]) {
        context.error('DS1008', nameSpanOf(item), `\`${item.name}\` is given twice`, {
          labels: [{ span: (values[index] as Expression).span, message: 'first given here' }],
        });
        wrong = true;
      } else if (parameters[index]!.declaration) {
        context.use(nameSpanOf(item), parameters[index]!.declaration as Declaration);
      }
    } else if (named) {
      context.error('DS1008', spanOf(item), 'unnamed arguments must come first', {
        help: 'Move it before the named ones, or name it too.',
      });
      wrong = true;
      index = -1;
    } else if (index >= parameters.length) {
      surplus++;
      index = -1;
    }
    const parameter = parameters[index];
    const type = parameter?.type ?? null;
    if (type?.kind === 'List' && type.of.kind === 'List' && type.of.of.kind === 'Node' && isTableOfNumbers(item.value)) {
      const help = 'Write `[[broker[0], broker[1]], …]` with your node group, or add `.map(ids => ids.map(id => broker[id]))`.';
      context.error('DS1003', spanOf(item.value), `\`${parameter?.name}\` takes nodes, not their numbers`, { help });
      wrong = true;
      continue;
    }
    const word = findBareWord(item.value, parameter, scope);
    if (word) {
      values[index] = word;
      continue;
    }
    const mode = type?.kind === 'Bool' ? switchFor(`${item.name}: ${context.textOf(spanOf(item.value))}`, parameters) : undefined;
    if (mode !== undefined) {
      const text = `${item.name}: true, ${mode}: true`;
      const fixes = [{ title: `Write \`${text}\``, edits: [{ span: spanOf(item), text }], preferred: true }];
      context.error('DS1003', spanOf(item.value), `\`${item.name}\` is true or false, and this mode is the setting \`${mode}\``, { fixes });
      wrong = true;
      continue;
    }
    // Arguments are evaluated in the order of the parameters.
    const earlier = named && scope.body?.facts.size ? items.slice(at + 1).filter(({ name }) => positionOf(name) < index) : [];
    const inferred = runningAfter(earlier, item, scope, () => inferExpression(item.value, type, scope, context));
    const value = type === null || (parameter?.takesNumbers && inferred.type.kind === 'Int') ? inferred : convert(inferred, type, context);
    if (parameter) values[index] = value;
  }
  if (surplus > 0) {
    context.error('DS1007', spanOf(given ?? items[0]!), `${what} takes ${count(parameters.length)}, but gets ${items.length}`, {
      help: signatureHelp(parameters),
    });
    wrong = true;
  } else if (!wrong) {
    const missing = parameters.filter((parameter, at) => parameter.required && !values[at]);
    if (missing.length > 0) {
      const names = missing.map((parameter) => `\`${parameter.name}\``).join(', ');
      const message =
        items.length === 0 && missing.length === parameters.length
          ? `${what} takes ${count(parameters.length)}, but gets none`
          : `${what} is missing ${names}`;
      context.error('DS1007', given ? spanOf(given) : span, message, { help: signatureHelp(parameters) });
      wrong = true;
    }
  }
  return wrong ? null : values;
}

/** The switch whose comment names this argument as its spelling in a configuration file, as in "(synchronous_mode: quorum)". */
function switchFor(argument: string, parameters: readonly FormalParameter[]): string | undefined {
  if (!argument.endsWith('"')) return undefined;
  return parameters.find(({ declaration }) => declaration?.documentation.includes(`(${argument.replaceAll('"', '')})`))?.name;
}

/** Whether the source is a literal such as `[[0, 1], [1, 2]]`, as the tools of a product print an assignment. */
function isTableOfNumbers(value: Arguments['items'][number]['value']): boolean {
  return /^\[\s*\[\s*\d[\d\s,[\]]*$/.test(textOf(value));
}

function count(parameters: number): string {
  return parameters === 0 ? 'no arguments' : parameters === 1 ? 'one argument' : `${parameters} arguments`;
}

function signatureHelp(parameters: readonly FormalParameter[]): string {
  if (parameters.length === 0) return 'Leave the parentheses empty, or remove them.';
  const texts = parameters.map(({ name, type, required }) => `${name}${type ? `: ${typeToString(type)}` : ''}${required ? '' : ' = …'}`);
  return `It takes (${texts.join(', ')}).`;
}

function reportUnknownName(name: string, span: Span, parameters: readonly FormalParameter[], what: string, context: Elaboration): void {
  const plain = settingName(name).name;
  const known = parameters.find(
    ({ name: own, aliases }) => aliases && [own, ...aliases].some((alias) => `_${alias}`.endsWith(`_${plain}`)),
  );
  const suggestion =
    known?.name ??
    nearest(
      name,
      parameters.map((parameter) => parameter.name),
    );
  context.error('DS1008', span, `${what} has no \`${name}\``, didYouMean(suggestion, span, signatureHelp(parameters)));
}

/** `acks: all` means `acks: "all"`, unless the file declares that name. */
function findBareWord(value: ExpressionNode, parameter: FormalParameter | undefined, scope: Scope): Expression | null {
  if (value.$type !== 'NameUse' || value.arguments || !parameter?.type || !parameter.words?.includes(value.name)) return null;
  return scope.find(value.name)?.declaration.uri ? null : { kind: 'literal', value: value.name, type: parameter.type, span: spanOf(value) };
}
