import { formatDuration } from '../../../base/units.ts';
import { declaresBatches } from '../../../language/model/declared-scaling.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Kernel } from '../kernel.ts';
import { type Distortion, type RunSample, sampleKey, valueIn } from './metrics.ts';
import { statistic } from './statistic.ts';

/** Bundles up to this length may take a quarter of the median latency, and longer ones a tenth. */
const shortBundle = 100e6;

const performance: ReadonlySet<Metric['kind']> = new Set(['latency', 'throughput', 'success', 'time_between', 'uplink_use', 'cpu_use']);

export function findDistortion({ hosts, system }: Kernel, { operations }: RunSample): Distortion | undefined {
  for (const { miscounted, deployment } of hosts) if (miscounted) return { kind: miscounted, protocol: deployment.called };
  for (const { bundle, deployment, operation } of system.workloads.flatMap(({ calls }) => calls)) {
    const sample = operations.get(sampleKey(deployment, operation));
    if (bundle === undefined || !sample?.weights) continue;
    const run = system.deployments[deployment]!;
    if (!declaresBatches(system, run)) return { kind: 'unbatched', protocol: run.called };
    const median = statistic(sample.latencies, 'p50', sample.weights)!;
    const longest = Math.max(median / 10, Math.min(shortBundle, median / 4));
    if (bundle > longest) return { kind: 'long', bundle, median, longest };
  }
  return undefined;
}

/** Why single calls could give the metric another value. */
export function doubtBundles(metric: Metric, run: RunSample): string | undefined {
  if (metric.kind === 'messages_per' || (metric.kind === 'lost_writes' && valueIn(metric, run))) {
    const isBundled = run.operations.get(sampleKey(metric.deployment, metric.operation))?.weights !== undefined;
    return isBundled ? `\`${metric.kind}\` can't look into bundles; remove \`bundle\`` : undefined;
  }
  return run.distortion && performance.has(metric.kind) ? describeDistortion(run.distortion) : undefined;
}

function describeDistortion(distortion: Distortion): string {
  switch (distortion.kind) {
    case 'take':
      return `\`take\` in \`${distortion.protocol}\` counts a bundle as one call; use \`fill\` there, or remove \`bundle\``;
    case 'unbatched':
      return `\`${distortion.protocol}\` doesn't batch calls, so a bundle saves it messages; remove \`bundle\`, or declare \`scales with (batch: …)\``;
    case 'fill':
      return `one bundle exceeds a block of \`${distortion.protocol}\`; shorten \`bundle\``;
    case 'long': {
      const [bundle, median, longest] = [distortion.bundle, distortion.median, distortion.longest].map((time) => formatDuration(time));
      return `bundles of ${bundle} are too long for a median latency of ${median}; keep \`bundle\` below ${longest}, or remove it`;
    }
  }
}
