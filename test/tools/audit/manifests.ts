import type { Finding } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { audit } from '../../../src/tools/audit/audit.ts';
import { Judge } from '../../../src/tools/audit/judge.ts';
import { manifestsOf } from '../../../src/tools/audit/kubernetes/manifests.ts';
import { objectsOf } from '../../../src/tools/audit/kubernetes/objects.ts';
import { kubernetesReader } from '../../../src/tools/audit/kubernetes/reader.ts';
import { writeSystems } from '../../../src/tools/audit/kubernetes/write-system.ts';

export const uri = 'file:///manifest.yaml';
export const library = nodeLibrary(import.meta.url);
/** Shared, so that each product is parsed once. */
const judge = new Judge(library);

const filesOf = (texts: readonly string[]) => texts.map((text, at) => ({ uri: at === 0 ? uri : `file:///cluster${at}.json`, text }));

export function audited(...texts: readonly string[]) {
  const result = audit(filesOf(texts), library, judge);
  if (result.errors[0]) throw result.errors[0];
  return result;
}

export function clustersOf(...texts: readonly string[]) {
  return kubernetesReader.read(filesOf(texts), judge).clusters;
}

export function imported(texts: readonly string[], from = 'here'): string {
  return writeSystems(manifestsOf(objectsOf(filesOf(texts)).resources), from, judge) ?? '';
}

/** In the order of their codes. */
export function findingsIn(...texts: readonly string[]): readonly Finding[] {
  return audited(...texts).findings.toSorted((a, b) => a.code.localeCompare(b.code));
}

/** Codes with the text that each points at. */
export function found(text: string): readonly string[] {
  return findingsIn(text).map(({ code, severity, span }) => `${code} ${severity} ${text.slice(span.start, span.end)}`);
}

/** The faults that the first service is said to survive. */
export function survivedIn(...texts: readonly string[]): readonly string[] {
  const holds = audited(...texts).statements.find(({ kind }) => kind === 'holds');
  return (
    holds?.text
      .replaceAll('. It also survives ', ' and ')
      .split(' survives ')[1]
      ?.split(/,? and |, (?!provided)/) ?? []
  );
}

export function fixed(text: string, { fixes }: Finding): string {
  const edits = [...(fixes?.[0]?.edits ?? [])].sort((a, b) => b.span.start - a.span.start);
  return edits.reduce((changed, { span, text: by }) => changed.slice(0, span.start) + by + changed.slice(span.end), text);
}

export interface Made {
  readonly name?: string;
  readonly image?: string;
  readonly replicas?: number;
  readonly spec?: string;
  readonly metadata?: string;
}

/** Stands for the member list and the data directory, which most tests don't care about. */
export const hiddenSettings = 'envFrom: [{ secretRef: { name: settings } }], ';

/** A StatefulSet whose pods have the label `app`. */
export function set({ name = 'db', image = 'etcd:3.5', replicas = 3, spec = '', metadata = '' }: Made = {}): string {
  return `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${name}${metadata}
spec:
  replicas: ${replicas}
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      containers: [{ ${hiddenSettings}name: main, image: "${image}" }]${spec}
`;
}

export function budget(setting: string, name = 'db', version = 'policy/v1'): string {
  return `apiVersion: ${version}
kind: PodDisruptionBudget
metadata: { name: ${name}-budget }
spec:
  ${setting}
  selector: { matchLabels: { app: ${name} } }
`;
}

export const apart = `
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - { topologyKey: kubernetes.io/hostname, labelSelector: { matchExpressions: [{ key: app, operator: In, values: [db] }] } }`;

/** A listing of the cluster with each pod's machine, `MACHINE/ZONE`. */
export function cluster(places: readonly string[], name = 'db'): string {
  const machines = new Map(places.map((place) => place.split('/') as [string, string | undefined]));
  const nodes = [...machines].map(([machine, zone]) => ({
    kind: 'Node',
    metadata: { name: machine, labels: zone ? { 'topology.kubernetes.io/zone': zone } : {} },
  }));
  const pods = places.map((place, at) => ({
    kind: 'Pod',
    metadata: { name: `${name}-${at}`, labels: { app: name } },
    spec: { nodeName: place.split('/')[0] },
  }));
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...nodes, ...pods] }, null, 1);
}

export function together(...documents: readonly string[]): string {
  return documents.join('---\n');
}
