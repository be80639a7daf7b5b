import { audit as auditResources } from '../../audit/audit.ts';
import type { Finding } from '../../base/finding.ts';
import { printable } from '../../base/printable.ts';
import { listed } from '../../base/units.ts';
import { ExitCode } from '../exit-code.ts';
import { Manifests } from '../manifests.ts';
import type { CommonOptions } from '../options.ts';
import { Output } from '../output.ts';
import type { Terminal } from '../terminal.ts';

/** `dsys audit PATH…`: what Kubernetes manifests allow to go wrong. */
export async function audit(terminal: Terminal, paths: readonly string[], options: Omit<CommonOptions, 'set'>): Promise<void> {
  const manifests = new Manifests(paths);
  for (const refused of manifests.refused) terminal.complain(`dsys: ${refused}\n`);
  if (manifests.uris.length === 0) {
    process.exitCode = ExitCode.usage;
    return;
  }
  const { findings, survived, unplaced, unknown } = auditResources(manifests.resources);
  const output = new Output(terminal, 'check', manifests.sources, options);
  for (const uri of manifests.uris)
    output.file({ uri, findings: findings.filter(({ span }) => span.uri === uri).sort(byPlace), cards: [] });
  if (options.format === 'text' && !options.quiet) {
    for (const { service, faults, isListed } of survived) {
      const premise = isListed ? '' : `While all ${service.members} members are up, `;
      if (faults.length > 0) terminal.print(printable(`${premise}\`${service.name}\` survives ${inWords(faults)}.\n`));
    }
    if (unplaced.length > 0) {
      const names = listed(unplaced.map(({ name }) => name));
      const command = 'kubectl get nodes,pods,sts,pdb -A -o json | dsys audit -';
      terminal.print(printable(`To learn what losing a zone does to ${names}, pass the running pods: ${command}\n`));
    }
    if (survived.length + unknown.length + findings.length === 0) terminal.print('Found no replicated service to judge.\n');
    if (unknown.length > 0) {
      const names = listed(unknown.map(({ name }) => name));
      terminal.print(printable(`Not judged: ${names}. Say how many members must be up with the annotation \`dsys-quorum\`.\n`));
    }
  }
  const exitCode = await output.finish();
  process.exitCode = manifests.refused.length > 0 ? ExitCode.usage : exitCode;
}

function byPlace(a: Finding, b: Finding): number {
  return a.span.start - b.span.start || (a.code < b.code ? -1 : 1);
}

function inWords(faults: readonly string[]): string {
  const [last = '', ...others] = faults.toReversed();
  if (others.length === 0) return last;
  // A condition must not seem to be about what follows it.
  return `${others.reverse().join(', ')}${others.length > 1 || others[0]?.includes(' if ') ? ',' : ''} and ${last}`;
}
