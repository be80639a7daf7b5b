import { durationLiteral, formatDuration, formatRatio } from '../../../base/units.ts';
import type { Finding, Fix } from '../../../findings/finding.ts';
import { exceeds, formatDelay, median, supremum } from '../../../language/model/distributions.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { FixTrials } from '../../fixes/fixes.ts';
import type { WithFixes } from '../../scorecard/check-findings.ts';
import { finiteOnes } from '../../wording/words.ts';

/** One in a billion messages. */
const negligible = 1e-9;

/**
 * DS2104: a link whose latency can exceed Δ under `synchronous`.
 * DS2105: a link whose median latency exceeds Δ under `partially_synchronous`, so that Δ is no bound even after GST.
 * Links with the same text share one finding.
 */
export function latencyBeyondDelay(system: System, withFixes: WithFixes): Finding[] {
  const { timing, network } = system;
  if (timing.delay === null || timing.span === null) return [];
  const delay = timing.delay;
  const examples = exampleLinks(system);
  const findings: Finding[] = [];
  const seen = new Set<string>();
  network.classes.forEach((attributes, index) => {
    const example = examples[index];
    if (!example) return;
    const span = attributes.span ?? timing.span ?? system.nameSpan;
    const key = `${span.uri}#${span.start} ${span.copy}`;
    if (seen.has(key)) return;
    const most = supremum(attributes.latency);
    const [from, to] = nodeNames(system, [example.from, example.to]);
    const link = `The latency ${formatDelay(attributes.latency)} of ${example.count === 1 ? `the link from \`${from}\` to \`${to}\`` : `${example.count} links (such as \`${from}\` to \`${to}\`)`}`;
    const witness = { kind: 'nodes', nodes: [from ?? '', to ?? ''] } as const;
    const labels = [{ span: timing.delaySpan ?? timing.span ?? span, message: `the limit of ${formatDuration(delay)}` }];
    if (timing.model === 'synchronous' && most > delay) {
      seen.add(key);
      const share = exceeds(attributes.latency, delay);
      findings.push(
        withFixes(
          (trials) => (Number.isFinite(most) ? raiseDelay(system, most, trials) : []),
          (fixes) => ({
            code: 'DS2104',
            // A tail that no run will ever sample violates the model only in theory.
            severity: share >= negligible ? 'error' : 'warning',
            span,
            message: Number.isFinite(most)
              ? `${link} ${attributes.latency.kind === 'constant' ? 'is' : `can reach ${formatDuration(most)},`} more than the delay limit of ${formatDuration(delay)}.`
              : `${link} has no upper limit: ${share >= negligible ? formatRatio(share) : 'fewer than 1 in 10⁹'} of messages exceed the delay limit of ${formatDuration(delay)}.`,
            why: 'Under `synchronous` timing, protocols rely on the delay limit Δ. A single late message can make them fail.',
            help: Number.isFinite(most)
              ? `Raise \`delay\` to ${formatDuration(most)} or more, or use \`partially_synchronous\`.`
              : 'Limit the latency (`uniform(a, b)`), or use `partially_synchronous`, where Δ holds only from GST on.',
            labels,
            witness,
            fixes,
            numbers: finiteOnes({ delay, latency_max: most, exceeds: share }),
          }),
        ),
      );
    } else if (timing.model === 'partially_synchronous' && median(attributes.latency) > delay) {
      seen.add(key);
      const middle = median(attributes.latency);
      findings.push(
        withFixes(
          (trials) => (Number.isFinite(most) ? raiseDelay(system, most, trials) : []),
          (fixes) => ({
            code: 'DS2105',
            severity: 'warning',
            span,
            message: `${link} usually exceeds the delay limit of ${formatDuration(delay)}: its median is ${formatDuration(middle)}.`,
            why: 'Under `partially_synchronous` timing, messages arrive within Δ from GST on. If a link usually exceeds Δ, no result that depends on it holds.',
            help: `Raise \`delay\` above ${formatDuration(middle)}, so that almost all messages arrive within it.`,
            labels,
            witness,
            fixes,
            numbers: { delay, latency_median: middle },
          }),
        ),
      );
    }
  });
  return findings;
}

function raiseDelay(system: System, to: number, { harm }: FixTrials): Fix[] {
  const { delaySpan, delayIsLiteral } = system.timing;
  if (!delaySpan || !delayIsLiteral || !harm.isHarmless({ ...system, timing: { ...system.timing, delay: to } })) return [];
  const text = durationLiteral(to);
  return [{ title: `Raise \`delay\` to ${text}`, edits: [{ span: delaySpan, text }] }];
}

/** The first link of each class and the number of links in it, or undefined for a class that no link uses. */
function exampleLinks(system: System): ({ from: number; to: number; count: number } | undefined)[] {
  const { network } = system;
  const examples: ({ from: number; to: number; count: number } | undefined)[] = network.classes.map(() => undefined);
  const note = (linkClass: number, from: number, to: number, count: number): void => {
    const known = examples[linkClass];
    if (known) known.count += count;
    else examples[linkClass] = { from, to, count };
  };
  if (!network.complete) {
    for (let i = 0; i < network.from.length; i++) {
      note(network.linkClass[i] as number, network.from[i] as number, network.to[i] as number, 1);
    }
    return examples;
  }
  // In a complete network, one pair of node kinds represents all links between nodes of those kinds.
  const members: number[][] = Array.from({ length: network.kinds }, () => []);
  network.kind.forEach((kind, node) => {
    members[kind]?.push(node);
  });
  for (let a = 0; a < network.kinds; a++) {
    for (let b = a; b < network.kinds; b++) {
      const left = members[a] as number[];
      const right = members[b] as number[];
      const count = a === b ? (left.length * (left.length - 1)) / 2 : left.length * right.length;
      if (count === 0) continue;
      const from = left[0] as number;
      const to = (a === b ? right[1] : right[0]) as number;
      const forward = network.pairClass[a * network.kinds + b] as number;
      const backward = network.pairClass[b * network.kinds + a] as number;
      note(forward, from, to, count);
      if (backward !== forward) note(backward, to, from, count);
    }
  }
  return examples;
}
