import type { Finding } from '../../findings/finding.ts';
import type { CheckedApplication } from './application/check.ts';
import type { ObservedCall } from './application/observed.ts';
import type { Edge } from './application/topology.ts';
import type { Cluster } from './cluster.ts';
import type { ComposeOptions, ComposeProject } from './compose/project.ts';
import type { SourceFacts } from './facts.ts';
import type { InputError, InputFile } from './input.ts';
import type { Judge } from './judge.ts';
import type { AuditStatement } from './statements.ts';
import type { Plan } from './terraform/resource.ts';

export type * from './cluster.ts';
export * from './input.ts';

/*
 * The interface between the readers of `dsys audit` and its shared part. A reader turns files of one format into clusters. The shared
 * part turns each cluster into a system with the library's product (system-text.ts), and lets the ordinary checks decide what the loss
 * of some members does (judge.ts).
 */

export interface Reader {
  /** The format in a list of alternatives, such as ``the output of `nodetool status` ``. */
  readonly format: string;
  /** Whether a file has this format. It must be quick, and must not throw. The first reader that detects a file gets it. */
  detects(file: InputFile): boolean;
  /** Reads all files of this format together, because they can refer to each other. It may throw `InputError`. */
  read(files: readonly InputFile[], judge: Judge, options?: ReadOptions): Reading;
}

export interface ReadOptions extends ComposeOptions {
  /** The calls in saved service graphs. */
  readonly calls?: readonly ObservedCall[];
  /** The objects of Flux and Argo CD whose folders are audited in their place, by their `deliveryKey`. */
  readonly followed?: ReadonlySet<string>;
  /** Whether a model names this address as a source, and so says how many of its instances are needed. */
  isModeled?(address: string): boolean;
}

export interface Reading {
  readonly clusters: readonly Cluster[];
  readonly applications?: readonly CheckedApplication[];
  readonly edges?: readonly Edge[];
  /** Findings that only this format can have, such as a disruption budget that blocks every drain. */
  readonly findings?: readonly Finding[];
  /** What the reader didn't understand (`not-checked`) or had to assume. */
  readonly statements?: readonly AuditStatement[];
  /** Invalid input, after which the reader could go on. */
  readonly errors?: readonly InputError[];
  /** The URIs of files that turned out to hold nothing of this format. */
  readonly foreign?: readonly string[];
  readonly projects?: readonly ComposeProject[];
  /** The URIs of the Compose files that no project uses. */
  readonly fragments?: readonly string[];
  /** The Terraform plans and states, whose resources `dsys diff` compares. */
  readonly plans?: readonly Plan[];
  /** Only the audit of a model asks for these. */
  facts?(): readonly SourceFacts[];
}
