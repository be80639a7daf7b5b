import type { AstNode } from 'langium';
import { isLibraryUri, type Span, spanNear } from '../../../base/source.ts';
import { counted, listed } from '../../../base/units.ts';
import { defaultOutcome, isOutcome, type OutcomeName, type Outcomes, outcomeNames, outcomes } from '../../../findings/outcomes.ts';
import type { Placeholder, Requirement, Risk, Sentence } from '../../model/code.ts';
import { conjuncts } from '../../model/conjuncts.ts';
import type { Expression as ExpressionNode, OutcomeUse, Requires, Risks, Sentence as SentenceNode } from '../generated/ast.ts';
import { parseText } from '../parser.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { unquote } from '../syntax/literals.ts';
import { nameSpanOf, placeOf, spanOf, textOf } from '../syntax.ts';
import { BOOL, containsKind, DURATION, typeToString } from '../types/type.ts';
import { builtinDeclaration, type Elaboration } from './context.ts';
import { elaborateExpression, elaborateValue } from './expressions.ts';
import type { Scope } from './scope.ts';

/** `requires KIND CONDITION else OUTCOMES "SENTENCE" because "REASON"` */
export function elaborateRequirement(node: Requires, scope: Scope, context: Elaboration): Requirement {
  const condition = elaborateExpression(node.condition, BOOL, scope, context);
  const sentences = node.sentences.map((sentence) => elaborateSentence(sentence, scope, context));
  const parts = conjuncts(condition).length;
  if (sentences.length > 1 && sentences.length !== parts && condition.type.kind === 'Bool') {
    const message = `there are ${sentences.length} sentences, but the condition has ${counted(parts, 'part')}`;
    context.error('DS1044', spanOf(node.sentences[1] as SentenceNode), message, {
      help: 'Write one sentence for the whole condition, or one for each of the parts that `and` joins.',
    });
  }
  return {
    kind: node.kind,
    condition,
    text: context.textOf(spanOf(node.condition)),
    outcomes: elaborateOutcomes(node.outcomes, defaultOutcome[node.kind], context),
    sentences,
    because: node.reason ?? null,
    ...elaborateHints(node, scope, context),
    span: spanOf(node),
  };
}

function elaborateHints(node: Requires, scope: Scope, context: Elaboration): Pick<Requirement, 'hints'> {
  const { source, offset } = placeOf(node);
  const comment = source.documentation.get(offset);
  if (!comment || !isLibraryUri(context.uri)) return {};
  const lines = source.text.slice(comment.start, comment.end).matchAll(/(?<=^ *\* (\w+): ).*/gm);
  return {
    hints: [...lines].map(({ 0: text, 1: label = '', index }) => ({
      label,
      sentence: elaborateText(text, comment.start + index, node, scope, context),
    })),
  };
}

/** `risks OUTCOMES "SENTENCE" for DURATION if CONDITION when TRIGGER` */
export function elaborateRisk(node: Risks, scope: Scope, context: Elaboration): Risk {
  const { sentence, condition, trigger, duration } = node;
  const risked = elaborateOutcomes(node.outcomes, defaultOutcome.safety, context);
  if (duration && !risked.includes('stops')) {
    context.error('DS1043', spanOf(duration), 'only the outcome `stops` has a duration', { help: 'Remove `for` and this time.' });
  }
  return {
    outcomes: risked,
    sentence: elaborateSentence(sentence, scope, context),
    condition: condition ? elaborateExpression(condition, BOOL, scope, context) : null,
    trigger: trigger ? elaborateExpression(trigger, BOOL, scope, context) : null,
    duration: duration ? elaborateExpression(duration, DURATION, scope, context) : null,
    text: {
      sentence: textOf(sentence).slice(1, -1),
      condition: condition ? context.textOf(spanOf(condition)) : null,
      trigger: trigger ? context.textOf(spanOf(trigger)) : null,
      duration: duration ? context.textOf(spanOf(duration)) : null,
    },
    span: spanOf(node),
  };
}

/** Null for an unknown outcome, which is reported. */
export function elaborateOutcome(node: OutcomeUse, context: Elaboration): OutcomeName | null {
  const { name } = node;
  const span = nameSpanOf(node);
  if (isOutcome(name)) {
    context.use(span, builtinDeclaration(name, `outcome ${name}`, outcomes[name].summary));
    return name;
  }
  context.error(
    'DS1043',
    span,
    `\`${name}\` isn't an outcome`,
    didYouMean(nearest(name, outcomeNames), span, `The outcomes are ${listed(outcomeNames, outcomeNames.length)}.`),
  );
  return null;
}

function elaborateOutcomes(uses: readonly OutcomeUse[], fallback: OutcomeName, context: Elaboration): Outcomes {
  const names = new Set<OutcomeName>();
  for (const use of uses) {
    const name = elaborateOutcome(use, context);
    if (name === null) continue;
    if (names.has(name)) context.error('DS1009', spanOf(use), `\`${name}\` is listed twice`, { help: 'Remove one of them.' });
    names.add(name);
  }
  const [first = fallback, ...others] = names;
  return [first, ...others];
}

/** Text with `{expression}` or `{expression:%}` in it. A doubled brace stands for the brace itself. */
function elaborateSentence(node: SentenceNode, scope: Scope, context: Elaboration): Sentence {
  const written = textOf(node).slice(1, -1);
  if (written.trim() === '') context.error('DS1044', spanOf(node), 'this sentence is empty', { help: 'Say what is wrong, or remove it.' });
  return elaborateText(written, spanOf(node).start + 1, node, scope, context);
}

function elaborateText(written: string, start: number, node: AstNode, scope: Scope, context: Elaboration): Sentence {
  return [...written.matchAll(/\{\{|\}\}|\{([^{}]*)\}|[{}]|[^{}]+/g)].flatMap((match): Sentence => {
    const [piece, inner] = match;
    const span = spanNear(spanOf(node), { start: start + match.index, end: start + match.index + piece.length });
    if (inner !== undefined) return elaboratePlaceholder(inner, span, node, scope, context);
    if (piece === '{{' || piece === '}}') return [piece.charAt(0)];
    if (piece !== '{' && piece !== '}') return [unquote(`"${piece}"`)];
    context.error('DS1044', span, `this \`${piece}\` has no matching brace`, { help: placeholderHelp });
    return [];
  });
}

const placeholderHelp = 'Put one expression between the braces, as in `{delay}` or `{drift:%}`. Write `{{` and `}}` for literal braces.';

function elaboratePlaceholder(inner: string, span: Span, parent: AstNode, scope: Scope, context: Elaboration): Placeholder[] {
  const source = inner.replace(/:\s*%\s*$/, '');
  const node = parseExpressionAt(source, span.start + 1, parent, context);
  if (node === null) {
    context.error('DS1044', span, "these braces don't contain an expression", { help: placeholderHelp });
    return [];
  }
  const value = elaborateValue(node, null, scope, context);
  const isPercentage = source !== inner;
  const shown = isPercentage ? ['Int', 'Real'] : printable;
  const element = !isPercentage && 'of' in value.type && collections.includes(value.type.kind) ? value.type.of : value.type;
  if (!shown.includes(element.kind) && !containsKind(value.type, 'Error')) {
    const message = `a value of type ${typeToString(value.type)} can't be shown ${isPercentage ? 'as a percentage' : 'in a sentence'}`;
    context.error('DS1044', span, message, { help: isPercentage ? 'Remove `:%`.' : 'Show a number instead, such as a size or a count.' });
  }
  return [{ value, isPercentage }];
}

const printable: readonly string[] = ['Int', 'Real', 'Bool', 'String', 'Duration', 'Rate', 'Size', 'Bandwidth', 'Node', 'Enum'];
const collections: readonly string[] = ['Range', 'Set', 'List', 'Optional'];

/** Parses an expression that is inside a string, and gives its nodes their real positions, so that rename and hover work there. */
function parseExpressionAt(source: string, offset: number, parent: AstNode, context: Elaboration): ExpressionNode | null {
  const prefix = 'const x = ';
  const { ast, findings } = parseText(context.uri, prefix + source);
  const [constant, ...others] = ast.declarations;
  if (findings.length > 0 || others.length + ast.imports.length > 0 || constant?.$type !== 'Const') return null;
  // The expression has its own anchor, which has to follow the anchor of the string.
  const outer = placeOf(parent).source;
  const distance = offset - prefix.length - outer.movedBy;
  Object.defineProperties(placeOf(constant).source, { text: { get: () => outer.text }, movedBy: { get: () => outer.movedBy + distance } });
  return Object.assign(constant.value, { $container: parent });
}
