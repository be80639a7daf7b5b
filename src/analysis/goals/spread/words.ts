import { fixedSpan } from '../../../base/source.ts';
import { formatBandwidth, formatQuantity, formatSize, roundTo } from '../../../base/units.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Suggestion } from '../../../findings/suggestion.ts';
import { tell } from '../../../findings/words/findings.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { phraseSuggestion } from '../../../findings/words/suggestions.ts';
import { metrics } from '../../../language/model/builtins/metrics.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import type { EstimatedLine } from '../../scorecard/sheet.ts';
import { coreTime } from '../../wording/capacity-words.ts';
import type { Estimate, Figure } from './estimate.ts';
import { maxMeshBytes } from './figures.ts';
import type { Obstacle } from './starts.ts';

const reasons: Readonly<Record<Obstacle, string>> = {
  close: 'the estimate is too close to call',
  traffic: 'workloads, calls or other protocols share the network',
  links: 'messages can be lost, repeated or held back, or a link leads only one way',
  roles: 'the members have different roles',
  unsized: 'the `spreads` line gives no size for these settings',
  starts: "the calls don't show when a value starts to spread",
  together: 'several values can spread at the same time',
  busy: 'a connection is more than half busy',
  end: 'the run may end before the value has spread',
  unreached: 'some members may never be reached',
  large: 'flow control can slow down so large a payload',
  cores: `only runs count ${coreTime}`,
  work: 'an estimate would take too long',
  metric: 'one of its metrics has no estimate',
};

export function describeEstimate(estimate: Estimate): EstimatedLine {
  const { scenario, expectation, verdict, figures } = estimate;
  const place = { scenario: scenario.name, line: scenario.expectations.indexOf(expectation) };
  const subject = `\`${expectation.text}\` in \`${scenario.name}\``;
  const about = `about ${joined(figures.map(roughly))}`;
  if (verdict !== 'holds' && verdict !== 'fails' && verdict !== 'close') {
    return { ...place, verdict: 'open', text: `${subject}, which needs a run, because ${reasons[verdict]}`, brief: 'needs a run' };
  }
  const uplink = estimate.findUplink();
  const advice = uplink ? `\`${uplink.group}\` needs uplinks of about ${formatBandwidth(uplink.bandwidth)}` : undefined;
  const brief = `≈ ${figures.map(roughly).join(', ')}`;
  const explanation = explainEstimate(estimate);
  if (verdict === 'close') {
    const text = `${subject}, which needs a run, because ${reasons.close} (${about})`;
    const doubt = `${subject} may be missed: the estimate is ${about}, so it needs a run`;
    const help = uplink ? adviseUplink({ kind: 'uplink', group: uplink.group, bandwidth: uplink.bandwidth }) : undefined;
    return { ...place, verdict: 'open', text, doubt, brief: `${brief}, needs a run`, advice, explanation, help };
  }
  return { ...place, verdict, text: `${subject} ${verdict}, by an estimate of ${about}`, brief, advice, explanation };
}

/** Of a time that may meet its limit. A miss has a finding. */
function explainEstimate({ spread, scenario, expectation: { span }, verdict, arrivals }: Estimate): Explanation | undefined {
  if (!arrivals?.estimate || !arrivals.limit || arrivals.share === null || verdict === 'fails') return undefined;
  const { time, low, high } = arrivals.estimate;
  const limit = arrivals.limit.value;
  return {
    subject: { kind: 'event', name: spread.code.event },
    outcome: { kind: 'estimated-spread', scenario: scenario.name, share: arrivals.share, time, limit },
    trigger: noTrigger,
    facts: [{ kind: 'spread-margin', low, high, isOpen: verdict === 'close', span: fixedSpan(span) }],
    arrivals,
  };
}

function adviseUplink(suggestion: Suggestion): string {
  return `${phraseSuggestion(suggestion)}, and confirm it with a run.`;
}

export function missedFinding({ spread, scenario, expectation, figures, findUplink, arrivals }: Estimate): Finding {
  const uplink = findUplink();
  const suggestion: Suggestion | null = uplink && { kind: 'uplink', group: uplink.group, bandwidth: uplink.bandwidth };
  const lack: Fact[] = uplink ? [{ kind: 'spread-uplink', name: uplink.group, uplink: uplink.present, needed: uplink.bandwidth }] : [];
  const otherwise = 'Change the payload, the links or the limit. A run measures the exact figure.';
  return {
    code: 'DS3620',
    severity: 'error',
    span: expectation.span,
    ...tell({
      subject: { kind: 'scenario', name: scenario.name },
      outcome: { kind: 'missed-goal', goals: ['expectation'] },
      trigger: noTrigger,
      facts: [...lack, ...figures.map((figure) => explainFigure(figure, spread))],
      ...(arrivals && { arrivals }),
    }),
    why: `This is an estimate from the \`spreads\` line of \`${spread.deployment.called}\`, and it misses the limit by more than its margin of error.`,
    help: suggestion ? adviseUplink(suggestion) : otherwise,
    ...(suggestion && { suggestion }),
  };
}

function explainFigure({ question, value, limit }: Figure, { code, source }: Estimate['spread']): Fact {
  if (question.kind === 'upload') return { kind: 'spread-upload', bytes: value };
  if (question.kind === 'repeats') return { kind: 'spread-repeats', event: source ?? code.event, share: value };
  return { kind: 'spread-time', event: code.event, share: question.share, takes: value, limit };
}

export function contradictionFinding({ spread, expectation }: Estimate, figure: Figure, measured: number): Finding {
  const value = formatQuantity(measured, metrics[figure.metric.kind].unit);
  return {
    code: 'DS5030',
    severity: 'warning',
    span: expectation.span,
    message: `The estimates for \`${spread.deployment.called}\` can't be trusted: \`${metricText(figure.metric)}\` is ${value} in a run, but about ${roughly(figure)} by its \`spreads\` line.`,
    why: '`dsys check` judges this expectation by that line, without running the handlers.',
    help: 'Go by the run. If the protocol is yours, make its `spreads` line say what the handlers do, or remove it.',
    labels: [{ span: spread.code.span, message: 'declared here' }],
  };
}

export function largePayloadText(deployment: string): string {
  return `flow control in \`${deployment}\`, which can make payloads above ${formatSize(maxMeshBytes)} spread several times slower than in a run`;
}

function roughly({ metric, value }: Figure): string {
  return formatQuantity(roundTo(value, 2), metrics[metric.kind].unit);
}
