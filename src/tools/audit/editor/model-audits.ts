import { host } from '#host';
import { readTerraformFolders } from '#terraform-folders';
import type { UriMapper } from '../../../../language-server/host/uris.ts';
import type { Configuration } from '../../../../language-server/state/configuration.ts';
import type { Finding } from '../../../findings/finding.ts';
import { isSpecification } from '../../../language/frontend/library.ts';
import type { Workspace } from '../../../language/frontend/workspace.ts';
import { manifestLimits } from '../../../output/editor-api/manifests.ts';
import type { Judge } from '../judge.ts';
import type { InputFile } from '../reader.ts';
import { folderOf, readableNames } from '../terraform/source/folders.ts';

/** What the models say about one manifest. */
export interface ModelFindings {
  readonly findings: readonly Finding[];
  /** The texts that their labels point into. */
  readonly texts: ReadonlyMap<string, string>;
  /** Phrases for "Not checked". */
  readonly gaps: readonly string[];
}

const maxDepth = 8;
const dataFile = /\.(ya?ml|json|tf|tfvars)$/i;
const needsRendering = /\/(Chart\.yaml|kustomization\.ya?ml)$/;

/** Judges the models of the environments in `dsys.json` that a manifest belongs to. */
export class ModelAudits {
  constructor(
    private readonly workspace: Workspace,
    private readonly configuration: Configuration,
    private readonly uris: UriMapper,
  ) {}

  /** Whether an edit of one file can change the findings in another. */
  areRelated(uri: string, other: string): boolean {
    return this.environmentsOf(uri).some(({ roots }) => contains(roots, other));
  }

  /** @param openText the text of a document that is open in the editor. */
  async findingsIn(uri: string, judge: Judge, openText: (uri: string) => string | undefined): Promise<ModelFindings> {
    const findings: Finding[] = [];
    const texts = new Map<string, string>();
    const gaps: string[] = [];
    for (const { name, roots } of this.environmentsOf(uri)) {
      const models = roots.filter(isSpecification);
      if (models.length === 0) continue;
      const [{ audit }, { auditModel }, { SourceInventory }] = await Promise.all([
        import('../audit.ts'),
        import('../sources/compare.ts'),
        import('../sources/inventory.ts'),
      ]);
      const found = this.inputsOf(roots, openText);
      const files = found && (await withTerraform(found, roots));
      const whole = files && audit(files, host.library, judge);
      if (!files || !whole || whole.errors.length > 0) {
        gaps.push(`the goals of the environment \`${name}\`, whose files are too large, invalid or unrendered; run \`dsys audit\``);
        continue;
      }
      const inventory = new SourceInventory(whole.facts());
      for (const file of files) texts.set(file.uri, file.text);
      for (const model of models) {
        const file = this.workspace.check(model);
        const all = auditModel(file, inventory, { severities: this.configuration.severitiesOf(model) }).findings;
        texts.set(model, file.text);
        findings.push(...all.filter(({ span }) => span.uri === uri));
        const hasOthers = all.some(({ span, severity }) => span.uri === model && severity === 'error');
        if (hasOthers) gaps.push(`some goals of the environment \`${name}\`, whose model has errors; run \`dsys audit\``);
      }
    }
    return { findings, texts, gaps };
  }

  private environmentsOf(uri: string): readonly { readonly name: string; readonly roots: readonly string[] }[] {
    return [...this.configuration.environmentsOf(uri)]
      .map(([name, roots]) => ({ name, roots: roots.map((root) => this.uris.own(root)) }))
      .filter(({ roots }) => contains(roots, uri));
  }

  /** Null if they exceed the limits, or if a program would have to render them. */
  private inputsOf(roots: readonly string[], openText: (uri: string) => string | undefined): readonly InputFile[] | null {
    const found = new Set<string>();
    let visited = 0;
    const visit = (uri: string, depth: number): boolean => {
      if (dataFile.test(uri)) found.add(this.uris.own(uri));
      if (found.size > manifestLimits.files || ++visited > 10 * manifestLimits.files || needsRendering.test(uri)) return false;
      const inner = dataFile.test(uri) ? [] : host.filesIn(`${uri}/`).filter((each) => !/\/(\.[^/]*|node_modules)$/.test(each));
      return inner.every((each) => depth < maxDepth && visit(each, depth + 1));
    };
    if (!roots.every((root) => isSpecification(root) || visit(root, 0))) return null;
    const files: InputFile[] = [];
    let size = 0;
    for (const uri of found) {
      const text = openText(uri) ?? host.readText(uri);
      if (typeof text === 'object') return null;
      size += text?.length ?? 0;
      if (size > manifestLimits.mebibytes * 2 ** 20) return null;
      if (text !== undefined) files.push({ uri, text: text.replace(/\r\n?/g, '\n') });
    }
    return files;
  }
}

/** As on the command line, a plan stands for Terraform's source. Null if the source can't be read here. */
async function withTerraform(files: readonly InputFile[], roots: readonly string[]): Promise<readonly InputFile[] | null> {
  const sources = files.filter(({ uri }) => readableNames.test(uri)).toSorted((a, b) => roots.indexOf(a.uri) - roots.indexOf(b.uri));
  if (sources.length === 0) return files;
  const others = files.filter(({ uri }) => !readableNames.test(uri));
  const { planStarts } = await import('../terraform/plan.ts');
  if (!sources.some(({ uri }) => roots.includes(uri)) && others.some(({ text }) => planStarts(text).length > 0)) return others;
  const around = roots.map(folderOf).reduce((a, b) => commonFolder(a, b));
  const folders = around.startsWith('file:') ? await readTerraformFolders(around) : undefined;
  return folders ? [...others, ...sources.map((file) => ({ ...file, folders, isNamed: roots.includes(file.uri) }))] : null;
}

function commonFolder(a: string, b: string): string {
  return b.startsWith(a) ? a : commonFolder(folderOf(a.slice(0, -1)), b);
}

function contains(roots: readonly string[], uri: string): boolean {
  return roots.some((root) => uri === root || uri.startsWith(`${root}/`));
}
