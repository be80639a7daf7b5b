import { bounds } from '../bounds.ts';
import type { AttributeWords } from './value-word.ts';

/** The options of a scenario that say what counts for the services that it measures. */
export const replayOptions = {
  deployments: {
    takes: {
      all: 'Every deployment runs.',
      affected: 'Only the deployments that are called run, and those that a fault reaches and a measured service relies on.',
    },
    default: 'all',
    summary: 'Which deployments run their protocols. The others count as working while their needs are met.',
    example: 'affected',
  },
  takeovers: {
    takes: {
      planned: 'Standbys are promoted, backups restored and groups rebuilt, as the checks plan it.',
      none: 'Only automatic failovers and repairs end an outage.',
    },
    default: 'planned',
    summary: 'Whether operators replace the stores that fail.',
    example: 'none',
  },
  warm_up: {
    takes: 'Duration',
    allowed: bounds.nonNegative,
    summary: "Outages that end before this time don't count for the `downtime` of a service.",
    otherwise: 'only the cold start is left out',
    example: '2s',
  },
  probe_interval: {
    takes: 'Duration',
    allowed: bounds.positive,
    summary: 'The time between two probes of a deployment, which is the precision of its `downtime`.',
    otherwise: 'a thousandth of the run, from 10 to 100 ms',
    example: '500ms',
  },
} as const satisfies AttributeWords;
