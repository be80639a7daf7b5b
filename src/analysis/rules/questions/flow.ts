import { formatNumber, listed, roundTo } from '../../../base/units.ts';
import { OutOfWork, Work } from '../../../base/work.ts';
import type { flowQuestions } from '../../../language/model/builtins/questions.ts';
import { type OperationFlow, operationFlow } from '../../facts/cost/index.ts';
import { type Answer, type Answerer, type AskedQuestion, BadArgument } from './answer.ts';

/** `messages_per("Submit")` and `message_delays("Submit")`: the cost of one call of an operation. */
export const flowAnswerers: Readonly<Record<keyof typeof flowQuestions, Answerer>> = {
  messages_per: messagesPer,
  message_delays: messageDelays,
};

function messagesPer(asked: AskedQuestion): Answer {
  const { messages, total } = flowOf(asked);
  const kinds = messages.map(({ kind, expected }) => `\`${kind}\` ${formatNumber(roundTo(expected, 3))}`);
  return { value: total.expected, remarks: kinds.length === 0 ? [] : [`One call sends: ${kinds.join(', ')}.`] };
}

function messageDelays(asked: AskedQuestion): Answer {
  const { delays, latency, operation } = flowOf(asked);
  if (delays === null) {
    const why = latency === null ? 'is never answered, even with no faults' : 'is answered by background messages';
    throw new BadArgument(`\`${operation}\` ${why}`, 0);
  }
  return { value: delays.expected };
}

function flowOf({ facts, values }: AskedQuestion): OperationFlow {
  const { system, deployment } = facts;
  const name = String(values[0]);
  const known = (system.protocols[deployment.protocol]?.operations ?? []).map((operation) => operation.name);
  if (!known.includes(name)) {
    throw new BadArgument(`the protocol has no operation "${name}"${known.length === 0 ? '' : `; it has ${listed(known)}`}`, 0);
  }
  const flow = operationFlow(system, deployment, name, { work: new Work(40_000_000) });
  if (flow === null) throw new BadArgument(`calls of \`${name}\` can't be followed, because its code fails at run time`, 0);
  if (!flow.isKnown) throw new OutOfWork(`no call of \`${name}\` is answered in a run without faults`);
  return flow;
}
