import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMark, uriOf } from '../../../../apps/cli/diff/trees.ts';
import type { Version } from '../../../../apps/cli/diff/versions.ts';
import { getOrInsert } from '../../../../base/get-or-insert.ts';
import type { DataFile } from '../../diff/audits.ts';
import type { InputFile } from '../../input.ts';
import { deliveryKey } from '../../kubernetes/delivery.ts';
import { hasDeliveryObjects } from '../../unread.ts';
import type { Bundle } from '../repository/bundles.ts';
import { findDeployed } from '../repository/deployed.ts';
import { textAt } from '../repository/overlays.ts';
import { boundaryOf } from '../repository/terraform.ts';

/** What one version deploys. All URIs are those of the working tree. */
export interface DeployedVersion {
  readonly loose: readonly DataFile[];
  readonly groups: readonly { readonly name: string; readonly bundles: readonly ComparedBundle[] }[];
  /** By their `deliveryKey`. */
  readonly followed: ReadonlySet<string>;
  readonly omitted: readonly DataFile[];
}

export interface ComparedBundle extends Omit<Bundle, 'inputs'> {
  readonly files: readonly DataFile[];
  readonly inputs: readonly DataFile[];
}

export function deployedIn(version: Version, mayRun: boolean): DeployedVersion {
  const { data, tree } = version;
  if (!mayRun && !data.some(({ path, text }) => isMark(path) || hasDeliveryObjects(text)))
    return { loose: data, groups: [], followed: new Set(), omitted: [] };
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsys-diff-')));
  try {
    return deployedInCopy(version, mayRun, tree.copyInto?.(folder) ?? { root: '.', copy: '.' });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function deployedInCopy(
  version: Version,
  mayRun: boolean,
  { root, copy }: { readonly root: string; readonly copy: string },
): DeployedVersion {
  const onDisk = (uri: string): string => resolve(copy, relative(root, fileURLToPath(uri)));
  const original = (path: string): string => resolve(root, relative(copy, path));
  const originalUri = (uri: string): string => uriOf(original(fileURLToPath(uri)));
  const nameOf = (path: string): string => version.pathOf(original(path)) || '.';
  const known = new Map<string, readonly InputFile[]>(
    version.data.map((file) => [onDisk(file.uri), [{ ...file, uri: uriOf(onDisk(file.uri)) }]]),
  );
  const read = (path: string): readonly InputFile[] =>
    getOrInsert(known, path, () => [textAt(path) ?? []].flat().map((text) => ({ uri: uriOf(path), text })));
  const restored = (file: InputFile): DataFile => ({
    ...file,
    uri: originalUri(file.uri),
    path: nameOf(fileURLToPath(file.uri)),
    ...(file.origins && { origins: file.origins.map(originalUri) }),
  });
  const outermost = version.tree.copyInto ? copy : boundaryOf(version.folders[0] ?? resolve('.'));
  // `withTerraform` has added Terraform's source, with its folders.
  const data: readonly DataFile[] = version.data;
  const paths = data.flatMap(({ uri, folders }) => (folders ? [] : onDisk(uri)));
  const { loose, groups, followed, omitted } = findDeployed(paths, new Set(version.named.map(onDisk)), {
    mayRun,
    read,
    nameOf,
    boundaryOf: () => outermost,
  });
  return {
    loose: [...loose.files.map(restored), ...data.filter(({ folders }) => folders)],
    groups: groups.map(({ name, bundles }) => ({
      name,
      bundles: bundles.map((each) => ({ ...each, files: each.files.map(restored), inputs: each.inputs.flatMap(read).map(restored) })),
    })),
    followed: new Set(followed.map(({ resource }) => deliveryKey(resource))),
    omitted: omitted.map(restored),
  };
}
