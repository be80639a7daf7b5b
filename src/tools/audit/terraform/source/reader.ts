import { listed } from '../../../../base/units.ts';
import type { SourceFacts } from '../../facts.ts';
import type { Judge } from '../../judge.ts';
import type { InputFile, Reader, Reading } from '../../reader.ts';
import { type AuditStatement, assumedAt, clause, doubtAt, explained, uncheckedAt } from '../../statements.ts';
import { deployments } from '../aws.ts';
import { terraformFacts } from '../facts.ts';
import { Unknown } from '../hcl/values.ts';
import { backupRisks, noKnownResources, resourceReadings } from '../reader.ts';
import type { Resource } from '../resource.ts';
import { Configuration, type HiddenPart } from './configuration.ts';
import { passPlan, type TerraformFolders } from './folders.ts';
import { moduleLimits } from './module-instance.ts';
import { Modules } from './modules.ts';
import { dependence } from './resource.ts';
import { type Root, rootsOf } from './roots.ts';

/* Evaluates Terraform's source into resources, which the rules for plans then judge. */

export const terraformSourceReader: Reader = {
  format: "Terraform's source",
  detects: ({ folders }) => folders !== undefined,
  read(files, judge) {
    const modules = new Modules((files[0] as InputFile).folders as TerraformFolders);
    const roots = rootsOf(files, modules);
    const readings = roots.flatMap((root) => readingsOf(root, modules, judge));
    const stray = roots.length > 0 ? [] : files.slice(0, 1);
    const unused = clause('only-variables', [], "Terraform's variables, because the input has no `.tf` file that uses them");
    return {
      plans: readings.flatMap(({ plans = [] }) => plans),
      facts: () => readings.flatMap(({ facts }) => facts?.() ?? []),
      clusters: readings.flatMap(({ clusters }) => clusters),
      findings: readings.flatMap(({ findings = [] }) => findings),
      statements: [
        ...readings.flatMap(({ statements = [] }) => statements),
        ...stray.map(({ uri }) => uncheckedAt({ uri, start: 0, end: 0 }, unused)),
      ],
      errors: modules.errors,
    };
  },
};

const reasons: Readonly<Record<Exclude<HiddenPart['reason'], Unknown>, string>> = {
  remote: `dsys doesn't download modules; ${passPlan}`,
  outside: `dsys doesn't read modules outside the repository; ${passPlan}`,
  missing: '`source` names a folder without `.tf` files',
  cycle: 'the modules call each other in a cycle',
  'too-deep': `modules are nested more than ${moduleLimits.depth} levels deep; ${passPlan}`,
  file: `one of the module's files wasn't read; ${passPlan}`,
};

function readingsOf(root: Root, modules: Modules, judge: Judge): readonly Reading[] {
  const { resources, hidden, plans, defaulted } = new Configuration(root, modules);
  const readings = resourceReadings(resources, judge);
  const statements = [...backupRisks(resources), ...resources.flatMap(unknownBackups), ...hiddenStatements(hidden, root, modules)];
  const home = resources[0]?.at() ?? { uri: root.module.files[0]?.uri ?? root.module.folder, start: 0, end: 0 };
  if (readings.length + hidden.length === 0) statements.push(uncheckedAt(home, noKnownResources));
  if (readings.length > 0 && defaulted.size > 0)
    statements.push(
      assumedAt(
        home,
        `no \`-var\`, \`TF_VAR_\` or workspace replaces the default of ${listed([...defaulted].map((name) => `var.${name}`))}`,
      ),
    );
  const facts = (): readonly SourceFacts[] => [
    ...resources.flatMap(terraformFacts),
    ...hidden.map((part) => ({ address: part.address, at: part.at, doubts: [reasonOf(part)], hidesResources: true })),
  ];
  return [...readings, { clusters: [], statements, plans, facts }];
}

function unknownBackups(resource: Resource): readonly AuditStatement[] {
  const { address, type, doubt } = resource;
  const reason = deployments.has(type) && !doubt ? resource.pendingReason('backup_retention_period') : undefined;
  return reason ? [doubtAt(resource.at(), explained(address, `the backups of \`${address}\`, because `, reason))] : [];
}

function reasonOf({ reason }: HiddenPart): string {
  return reason instanceof Unknown ? dependence('the number of instances', reason).text : reasons[reason];
}

/** An invalid file has its own message, and one in another format is named with the other unread files. */
function hiddenStatements(hidden: readonly HiddenPart[], root: Root, modules: Modules): readonly AuditStatement[] {
  const isExplained = ({ reason, address }: HiddenPart): boolean =>
    reason === 'file' && address === '' && root.module.unread.every((uri) => modules.errors.some((error) => error.uri === uri));
  const open = hidden.filter((part) => !isExplained(part));
  return [...Map.groupBy(open, reasonOf)].map(([reason, parts]) => {
    const first = parts[0] as HiddenPart;
    const names = first.address === '' ? 'some resources' : listed(parts.map(({ address }) => address));
    // `dsys diff` looks for the first subject in the files, to tell a deleted gap from a closed one.
    const subjects = parts.map(({ name }) => `module "${name}"`);
    return uncheckedAt(first.at, clause('unread-module', subjects, `${names}, because ${reason}`));
  });
}
