import { ifDecided } from '../../base/work.ts';
import { probabilityQuestions } from '../../language/model/builtins/probability-questions.ts';
import type { Expression, Risk, Sentence } from '../../language/model/code.ts';
import type { Facts } from '../facts/facts.ts';
import { mentioned } from '../facts/mentions.ts';
import { partitionsOf } from '../facts/shards/partitions.ts';
import { valueIfAny } from '../wording/expression-text.ts';
import { evaluateRequirement, requirementEnvironment } from './evaluate.ts';

/** The placeholders of a sentence that state the probability of its harm. */
export function chancesIn(sentence: Sentence): Sentence {
  const isChance = (name: string): boolean => name !== 'availability' && Object.hasOwn(probabilityQuestions, name);
  return sentence.filter((piece) => typeof piece !== 'string' && piece.isPercentage && [...mentioned(piece, 'intrinsic')].some(isChance));
}

/** Whether the `if` clause lists a risk. */
export function applies(risk: Risk, facts: Facts): boolean {
  return mayHold(risk.condition, risk, facts);
}

/** A clause that is undecided or has no value counts as true, because then nobody has shown that the guarantee holds. */
export function mayHold(condition: Expression | null, { outcomes, span }: Risk, facts: Facts): boolean {
  if (condition === null) return true;
  const isTaken = (partition: Facts): boolean => {
    const outcome = evaluateRequirement({ kind: 'safety', condition, text: '', outcomes, sentences: [], because: null, span }, partition);
    return !(outcome.holds === false && outcome.isFalse);
  };
  return ifDecided(() => partitionsOf(facts, condition))?.some((each) => isTaken(each.facts)) ?? true;
}

/** How long the stop of a risk lasts, in ns. Without a time or its value, as in a partition that never heals, it is unbounded. */
export function measureStop({ duration }: Risk, facts: Facts): number {
  const time = duration && valueIfAny(duration, requirementEnvironment(facts));
  return typeof time === 'number' ? time : Infinity;
}
