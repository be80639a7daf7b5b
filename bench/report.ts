import { appendFileSync } from 'node:fs';

export interface Measurement {
  /** It identifies the measurement across commits, so a renamed one can't be compared with earlier ones. */
  readonly name: string;
  readonly value: number;
  /** A unit with a slash is a speed, so more is better. */
  readonly unit: string;
  /** Another way to do the same work, measured in the same process or minute. */
  readonly reference?: { readonly name: string; readonly value: number } | undefined;
  /** Targets on the value divided by the reference. */
  readonly maxRatio?: number | undefined;
  readonly minRatio?: number | undefined;
  /** A target on the value itself: only for memory, sizes, counts, and times that are promised to users. */
  readonly maxValue?: number;
}

/** Prints a measurement and whether it met its target. scripts/bench.mjs also gets it as a table row, in a format that must stay the same. */
export function report(measurement: Measurement): void {
  const { name, value, unit, reference } = measurement;
  const { target, isMet } = targetOf(measurement);
  const measured = `${format(value)} ${unit}`;
  const beside = reference ? `${reference.name}: ${format(reference.value)} ${unit}` : '';
  const ratio = reference ? format(value / reference.value) : '';
  const parts = [`${name}: ${measured}`, beside, ratio && `ratio ${ratio}`, target && `${isMet ? 'met' : 'MISSED'} (${target})`];
  process.stdout.write(`${parts.filter(Boolean).join('; ')}\n`);
  const table = process.env.DSYS_BENCH_TABLE;
  if (table) appendFileSync(table, `| ${[name.trim(), measured, beside, ratio, isMet ? target : `**${target}**`].join(' | ')} |\n`);
}

function targetOf({ value, unit, reference, maxRatio, minRatio, maxValue }: Measurement): { target: string; isMet: boolean } {
  const ratio = value / (reference?.value ?? Number.NaN);
  if (maxRatio !== undefined) return { target: `≤ ${maxRatio} × ${reference?.name}`, isMet: ratio <= maxRatio };
  if (minRatio !== undefined) return { target: `≥ ${minRatio} × ${reference?.name}`, isMet: ratio >= minRatio };
  if (maxValue !== undefined) return { target: `≤ ${maxValue} ${unit}`, isMet: value <= maxValue };
  return { target: '', isMet: true };
}

export function percentile(samples: readonly number[], share: number): number {
  const sorted = [...samples].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}

function format(value: number): string {
  if (value >= 1000) return Math.round(value).toLocaleString('en-US');
  return value >= 10 ? value.toFixed(1) : value.toFixed(3);
}
