import { isLibraryUri } from '../../src/base/source.ts';
import type { Severities } from '../../src/findings/finding.ts';
import type { Workspace } from '../../src/language/frontend/workspace.ts';
import { fingerprintOf } from '../../src/language/model/fingerprint.ts';
import type { Basis, FileVersion } from '../../src/output/editor-api/basis.ts';

/** What results depend on, apart from the texts of the workspace. */
export interface Surroundings {
  /** The severity overrides from `dsys.json`. */
  severitiesOf(uri: string): Severities | undefined;
  /** Undefined unless the file is an open manifest. */
  versionOfManifest(uri: string): string | undefined;
  versionOfProgram(path: string): string;
}

const absent = 'absent';

/** Decides whether a result is current. Whatever keeps or shows one takes its basis from here before it computes, and asks here later. */
export class Versions {
  private readonly known = new Map<string, { readonly text: string; readonly version: string }>();

  constructor(
    private readonly workspace: Workspace,
    private readonly surroundings: Surroundings,
  ) {}

  /** @param programs the paths of the programs that a run starts. */
  basisOf(uri: string, programs: readonly string[] = []): Basis {
    const { workspace, surroundings } = this;
    const ofManifest = surroundings.versionOfManifest(uri);
    if (ofManifest !== undefined) return { files: [{ file: uri, version: ofManifest }], settings: '', programs: [] };
    const imported = workspace.sourcesOf(uri).filter((file) => file !== uri && !isLibraryUri(file));
    return {
      files: [this.versionOf(uri), ...imported.map((file) => this.versionOf(file))],
      settings: fingerprintOf(surroundings.severitiesOf(uri) ?? {}),
      programs: programs.map((file) => ({ file, version: surroundings.versionOfProgram(file) })),
    };
  }

  isCurrent({ files, settings, programs }: Basis): boolean {
    const paths = programs.map(({ file }) => file);
    const now = this.basisOf(files[0].file, paths);
    return now.settings === settings && areSame(now.files, files) && areSame(now.programs, programs);
  }

  private versionOf(file: string): FileVersion {
    const text = this.workspace.text(file);
    if (text === undefined) return { file, version: absent };
    const known = this.known.get(file);
    const version = known?.text === text ? known.version : fingerprintOf(text);
    this.known.set(file, { text, version });
    return { file, version };
  }
}

function areSame(these: readonly FileVersion[], those: readonly FileVersion[]): boolean {
  return these.length === those.length && these.every(({ file, version }, at) => file === those[at]?.file && version === those[at].version);
}
