/* The sampled wave that stands for an estimated time. */
import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import { listGroupUplinks } from '../../../language/model/network/group-uplinks.ts';
import { type Margin, measureWave, type Question } from './figures.ts';
import type { Samples } from './samples.ts';

/** Undefined unless the question is about a time. */
export function followEstimate(
  samples: Samples,
  { question, value, low, high }: Margin & { readonly question: Question; readonly value: number },
): Arrivals | undefined {
  if (question.kind !== 'time_to_reach' || value === Infinity) return undefined;
  const { members } = samples.spread.deployment;
  const waves = samples.starts.flatMap(({ usual }) => usual);
  const errors = waves.map((wave) => Math.abs(measureWave(samples, question, wave) - value));
  const { times } = waves[errors.indexOf(Math.min(...errors))]!;
  const nodes = members.filter((node) => times[node]! < Infinity).sort((a, b) => times[a]! - times[b]!);
  return {
    nodes,
    times: nodes.map((node) => Math.round(times[node]!)),
    missed: members.filter((node) => times[node] === Infinity),
    down: [],
    byzantine: [],
    share: question.share,
    values: 1,
    uplinks: listGroupUplinks(samples.system, members),
    estimate: { time: value, low, high },
  };
}
