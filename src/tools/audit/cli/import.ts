import { UsageError } from '../../../apps/api/exit-code.ts';
import { displayPath } from '../../../apps/api/files.ts';
import { installed } from '../../../apps/api/installation.ts';
import { formatted, tooLarge } from '../../../apps/cli/imported-text.ts';
import type { ImportOptions } from '../../../apps/cli/options.ts';
import type { Terminal } from '../../../apps/cli/terminal.ts';
import { printableLine } from '../../../base/printable.ts';
import { nodeLibrary } from '../../../language/frontend/node-library.ts';
import { citation } from '../../../output/report/citation.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { maxFileLength } from '../../../readers/limits.ts';
import { observedCalls } from '../application/observed.ts';
import { audit } from '../audit.ts';
import { composeReader } from '../compose/reader.ts';
import { Judge } from '../judge.ts';
import { manifestsOf } from '../kubernetes/manifests.ts';
import { objectsOf } from '../kubernetes/objects.ts';
import { kubernetesReader } from '../kubernetes/reader.ts';
import { writeSystems } from '../kubernetes/write-system.ts';
import { readerOf } from '../readers.ts';
import { terraformReader } from '../terraform/reader.ts';
import { writeResources } from '../terraform/write-system.ts';
import { AuditInput } from './audit-input.ts';

const terraformFormats = `\`.tf\` files or ${terraformReader.format}`;

export async function manifestsText(
  terminal: Terminal,
  format: 'kubernetes' | 'compose',
  paths: readonly string[],
  options: ImportOptions,
): Promise<string> {
  const input = await AuditInput.open(
    paths,
    { ...options, render: options.render && format !== 'compose', takesAll: format === 'compose' },
    `import ${format}`,
  );
  const library = nodeLibrary(installed('package.json'));
  const judge = new Judge(library);
  const reader = format === 'compose' ? composeReader : kubernetesReader;
  const files = input.unpatchedFiles.filter((file) => readerOf(file) === reader || observedCalls(file));
  const { applications, clusters, errors, foreign } = audit(files, library, judge, input.readOptions);
  const others = input.files.filter((file) => file.isNamed && !files.includes(file));
  const refused = [
    ...input.refusals(errors, foreign),
    ...others.map(({ uri }) => `\`import ${format}\` can't read \`${displayPath(uri)}\`; it takes ${reader.format}`),
  ];
  if (refused.length > 0) throw new UsageError(refused.join('\ndsys: '));
  for (const gap of [
    ...input.gaps,
    ...(format === 'compose' ? [] : input.unrendered.map(({ text }) => text)),
    ...errors.map(({ uri }) => `the template \`${displayPath(uri)}\``),
  ])
    terminal.complain(`dsys: left out ${printableLine(gap)}\n`);
  if (files.length === 0) throw new UsageError(`found no ${reader.format}`);
  const places = new SourceLocator(input.sources);
  const text = writeSystems(manifestsOf(objectsOf(files).resources), paths.join(', '), judge, {
    applications,
    clusters,
    format,
    cite: (span) => citation(input.origins.locate(span), places),
  });
  if (text === null) throw new UsageError('found no service whose quorum is known; name it with the annotation `dsys-quorum`');
  if (text.length > maxFileLength) throw new UsageError(`there are too many services: ${tooLarge}; import one namespace at a time`);
  return formatted(text);
}

export async function terraformText(terminal: Terminal, paths: readonly string[]): Promise<string> {
  const input = await AuditInput.open(paths, {}, 'import terraform');
  const library = nodeLibrary(installed('package.json'));
  const judge = new Judge(library);
  const files = input.files.filter((file) => file.folders ?? terraformReader.detects(file));
  const { facts, clusters, errors } = audit(files, library, judge);
  const others = input.files.filter((file) => file.isNamed && !files.includes(file));
  const refused = [
    ...input.refusals(errors, []),
    ...others.map(({ uri }) => `\`import terraform\` can't read \`${displayPath(uri)}\`; it takes ${terraformFormats}`),
  ];
  if (refused.length > 0) throw new UsageError(refused.join('\ndsys: '));
  if (files.length === 0) throw new UsageError(`found nothing of Terraform; pass ${terraformFormats}`);
  const [repeated] = [...Map.groupBy(facts(), ({ address }) => address)].find(([, same]) => same.length > 1) ?? [];
  if (repeated) throw new UsageError(`several files have \`${repeated}\`; import one environment at a time`);
  const invalid = errors.map(({ uri, line, message }) => `\`${displayPath(uri)}\`, which has an error in line ${line}: ${message}`);
  for (const gap of [...input.gaps, ...invalid]) terminal.complain(`dsys: left out ${printableLine(gap)}\n`);
  const text = writeResources(facts(), clusters, paths.join(', '), judge);
  if (text === null) throw new UsageError('found no database or broker that dsys knows');
  if (text.length > maxFileLength) throw new UsageError(`there are too many resources: ${tooLarge}`);
  return formatted(text);
}
