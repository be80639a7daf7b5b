import type { Finding } from '../../../findings/finding.ts';
import { isReferenceWord } from '../../model/builtins/fault-actions.ts';
import { type FaultVerb, faultWords, isFaultVerb } from '../../model/builtins/faults.ts';
import type { AttributeCode } from '../../model/system-code.ts';
import { amountAttributes, isAmountVerb, splitSlowBudget } from '../budget-edits.ts';
import type { Argument, Attribute, Budget } from '../generated/ast.ts';
import { oldWords } from '../old-words.ts';
import { nameSpanOf, spanOf, spanOfProperty } from '../syntax.ts';
import { elaborateNamedValues } from './attributes.ts';
import type { SystemContext } from './system-context.ts';

/* A fault has attributes in a `faults` block and arguments in a scenario. A word of the other place gets one error with its counterpart. */

type Advice = Pick<Finding, 'why' | 'help' | 'fixes'>;

export function elaborateBudgetAttributes(node: Budget, verb: FaultVerb, { scope, context }: SystemContext): AttributeCode[] {
  const { attributes: words } = faultWords[verb];
  const what = `${/^[aeiou]/.test(verb) ? 'an' : 'a'} \`${verb}\` budget`;
  const verbSpan = spanOfProperty(node, 'kind');
  const [required, word] = Object.entries(words).find(([, each]) => each.required) ?? [];
  if (word && !node.attributes) {
    const help = `Add \`with (${required}: ${word.example})\`.`;
    context.error('DS1214', verbSpan, `${what} needs \`${required}\``, { why: word.summary, help });
    return [];
  }
  const items = (node.attributes?.items ?? []).flatMap((item): Attribute[] => {
    if (Object.hasOwn(words, item.name)) return [item];
    const meant = findMeant(item.name, verb, words);
    const advice = meant ? adviseRenaming(item, meant) : adviseOnBudget(item.name, node);
    if (!advice) return [item];
    context.error('DS1212', nameSpanOf(item), `${what} has no \`${item.name}\``, advice);
    return meant ? [{ ...item, name: meant }] : [];
  });
  return elaborateNamedValues(items, words, what, verbSpan, scope, context);
}

/** The word for an old one, or for the verb repeated, as in `pause 1 of db with (pause: 2s)`. */
function findMeant(name: string, verb: string, words: object): string | undefined {
  const meant = name === verb && isAmountVerb(verb) ? amountAttributes[verb] : oldWords.get(name);
  return meant !== undefined && Object.hasOwn(words, meant) ? meant : undefined;
}

function adviseOnBudget(name: string, node: Budget): Advice | null {
  const { kind: verb } = node;
  if (verb === 'slow' && isAmountVerb(name)) {
    return {
      help: `Give it a budget of its own: \`${faultWords[name].example}\`.`,
      fixes: [{ title: `Write a \`${name}\` budget`, edits: splitSlowBudget(node), preferred: true }],
    };
  }
  const { arguments: words, withoutLength } = faultWords[verb];
  const word = Object.hasOwn(words, name) ? words[name] : undefined;
  const isLength = (oldWords.get(name) ?? name) === 'for';
  if (isLength && withoutLength) {
    const inScenario = Object.hasOwn(words, 'for') ? ` A scenario can end the fault: \`${verb}(…, for: 5s)\`.` : '';
    const instead = verb === 'cut' ? ' To bound a failure of links, write `partition with (for: 5s)`.' : '';
    return { why: withoutLength, help: `Remove \`${name}\`.${inScenario}${instead}` };
  }
  if (!word || isReferenceWord(word)) return null;
  return { help: `Remove it. It is for the action in a scenario: \`${verb}(…, ${name}: ${word.example})\`.` };
}

/** Reports the arguments of an action that are words of a `faults` block. Returns the others, and those that only need another name. */
export function withoutBudgetWords(items: readonly Argument[], verb: string, words: object, { context }: SystemContext): Argument[] {
  return items.flatMap((item): Argument[] => {
    const { name } = item;
    if (name === undefined || Object.hasOwn(words, name)) return [item];
    const meant = findMeant(name, verb, words);
    const advice = meant ? adviseRenaming(item, meant) : adviseOnAction(item, name, verb, words);
    if (!advice) return [item];
    context.error('DS1212', nameSpanOf(item), `\`${verb}\` has no \`${name}\``, advice);
    return meant ? [{ ...item, name: meant }] : [];
  });
}

function adviseOnAction(item: Argument, name: string, verb: string, words: object): Advice | null {
  if (name === 'recovers' && Object.hasOwn(words, 'for')) {
    const comesBack = item.value.$type === 'BooleanLiteral' && item.value.value === 'true';
    return {
      help: 'Say how long the fault lasts, as in `for: 10s`. Without `for`, it never ends.',
      ...(comesBack && { fixes: [{ title: 'Change to `for: 10s`', edits: [{ span: spanOf(item), text: 'for: 10s' }] }] }),
    };
  }
  if (!isFaultVerb(verb) || !Object.hasOwn(faultWords[verb].attributes, name)) return null;
  return { help: `Remove it. It is for the budget in a \`faults\` block: \`${verb} … with (${name}: …)\`.` };
}

function adviseRenaming(item: Attribute | Argument, name: string): Advice {
  const edits = [{ span: nameSpanOf(item), text: name }];
  return { help: `Write \`${name}\`.`, fixes: [{ title: `Change to \`${name}\``, edits, preferred: true }] };
}
