import type { Span } from '../../../base/source.ts';
import type { Cluster } from '../cluster.ts';
import { acceptancesIn } from '../kubernetes/annotations.ts';

/* What a reader knows about the workloads of one environment, and about the addresses in their settings. */

/** One workload, or several that form one database. */
export interface Part {
  readonly name: string;
  readonly at: Span;
  /** It needs all of these, such as Kafka's brokers and its controllers. */
  readonly clusters: readonly Cluster[];
  /** Whether it keeps data or signing keys, so that more pods don't make it redundant. */
  readonly isStore: boolean;
  readonly image: string;
  /** The application that it belongs to, if the input says so. */
  readonly application: string | undefined;
  /** Whether it takes requests from outside, alone or in turns with other workloads. */
  readonly exposure: 'alone' | 'shared' | undefined;
  /** Whether it binds a port of the only machine, so that no second copy can start. */
  readonly holdsPort?: boolean;
  annotation(key: string): { readonly value: string; readonly at: Span } | undefined;
  settings(): readonly AddressSetting[];
}

/** A variable, an argument or a file that may contain addresses. Its value must never be printed. */
export interface AddressSetting {
  readonly key: string;
  readonly value: string;
  /** Whether even the host names in it are confidential. */
  readonly isSecret?: boolean;
  /** The ConfigMap or file that it comes from, if the workload takes everything in there. */
  readonly source?: unknown;
  at(line: string): Span;
}

export interface Edge {
  readonly from: Part;
  readonly to: Part;
  /** The name of the setting that shows it, and its place. */
  readonly key: string;
  readonly at: Span;
  readonly isOptional: boolean;
}

export interface Topology {
  readonly unit: 'pod' | 'container';
  readonly parts: readonly Part[];
  /** The edges that the format states without an address, such as `depends_on`. */
  readonly stated: readonly Edge[];
  /** The parts that answer to a host name. Undefined if the input doesn't define the name. */
  resolve(host: string, caller: Part): readonly Part[] | undefined;
}

const telemetry =
  /\b(otel-?col\w*|opentelemetry-collector|jaeger|zipkin|prometheus|grafana|alertmanager|statsd|fluentd|fluent-bit|datadog|exporter)\b/;
const tools = /\b(load-?(gen\w*|test\w*)|locust|k6|adminer|pgadmin\d?|phpmyadmin|mailhog|mailpit|operator|injector|cert-manager)\b/;

/** Whether its name or image shows that it only observes, tests or administers the application. */
export function isAuxiliary({ name, image }: Part): boolean {
  return [telemetry, tools].some((words) => words.test(`${name.split('-').slice(-2).join('-')} ${image}`));
}

/** Why the user accepts that it stops. */
export function acceptanceOf(part: Part): string | undefined {
  return acceptancesIn(part.annotation('dsys-accept')?.value ?? '')?.get('stops');
}
