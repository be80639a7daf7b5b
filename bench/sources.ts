// How the audit of a model grows with its infrastructure. Each workload has a file of its own, and calls one shared workload.
// Ten times the files may take at most twelve times the time and memory.

import { readFileSync } from 'node:fs';
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { audit } from '../src/tools/audit/audit.ts';
import { auditModel } from '../src/tools/audit/sources/compare.ts';
import { SourceInventory } from '../src/tools/audit/sources/inventory.ts';
import { hclParser } from '../src/tools/audit/terraform/hcl/parser.ts';
import { report } from './report.ts';

const library = nodeLibrary(import.meta.url);

const manifest = (name: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: 3
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: ${name}}}}
      containers: [{name: main, image: example/${name}, env: [{name: AUTH_URL, value: "http://w0x"}]}]
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {type: LoadBalancer, selector: {app: ${name}}}
`;

const model = `system Shop {
  zone a, b, c
  node auth[3] in [a, b, c] (source: "Deployment/w0x")
  node web[3] in [a, b, c] (source: "Deployment/w1x")
  faults ZoneLoss { outage any zone }
  service Checkout { needs atleast(2, web), atleast(1, auth) }
}`;

/** The CPU time in µs, and the peak memory of the process in kB. */
function measure(workloads: number): { readonly time: number; readonly memory: number } {
  const files = Array.from({ length: workloads }, (_, at) => ({ uri: `file:///w${at}.yaml`, text: manifest(`w${at}x`) }));
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText('file:///shop.dsys', model);
  const before = process.cpuUsage();
  const { findings, statements } = auditModel(workspace.check('file:///shop.dsys'), new SourceInventory(audit(files, library).facts()));
  const { user, system } = process.cpuUsage(before);
  if (findings.length > 0 || !statements.some(({ kind }) => kind === 'holds')) throw new Error('the model should pass');
  return { time: user + system, memory: process.resourceUsage().maxRSS };
}

// The first run pays for compiling the code.
measure(300);
const [small, large] = [measure(300), measure(3000)];
report({ name: 'a model and 3,000 workloads', value: large.time / 1000, unit: 'ms' });
report({ name: 'time for 3,000 workloads, relative to 300', value: large.time / small.time, unit: '×', maxValue: 12 });
report({ name: 'peak memory for 3,000 workloads, relative to 300', value: large.memory / small.memory, unit: '×', maxValue: 12 });

const bytesOf = (path: string): Uint8Array => readFileSync(`node_modules/${path}`);
const parse = await hclParser(
  bytesOf('web-tree-sitter/web-tree-sitter.wasm'),
  bytesOf('@tree-sitter-grammars/tree-sitter-hcl/tree-sitter-hcl.wasm'),
);

/** The CPU time in µs for a root module in which each file calls a module with one database. */
function measureTerraform(databases: number): number {
  const module = 'variable "standby" {}\nresource "aws_db_instance" "this" {\n  multi_az = var.standby\n  backup_retention_period = 7\n}\n';
  const call = (at: number): string => `module "db${at}" {\n  source = "./db"\n  standby = ${at} >= 0\n}\n`;
  const calls = Array.from({ length: databases }, (_, at) => ({ uri: `file:///infra/db${at}.tf`, text: call(at) }));
  const folders = { parse, filesIn: (folder: string) => (folder.endsWith('/db/') ? [{ uri: `${folder}main.tf`, text: module }] : calls) };
  const files = calls.map((file) => ({ ...file, folders }));
  const before = process.cpuUsage();
  const { statements } = audit(files, library);
  const { user, system } = process.cpuUsage(before);
  if (statements.filter(({ kind }) => kind === 'holds').length !== databases) throw new Error('every database should survive');
  return user + system;
}

measureTerraform(300);
const [few, many] = [measureTerraform(300), measureTerraform(3000)];
report({ name: '3,000 files of Terraform', value: many / 1000, unit: 'ms' });
report({ name: 'time for 3,000 files of Terraform, relative to 300', value: many / few, unit: '×', maxValue: 12 });
