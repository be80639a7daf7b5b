import type { HclParser } from '../hcl/syntax.ts';

export interface SourceFile {
  readonly uri: string;
  /** Undefined if it can't be read, or is a link that leaves the repository. */
  readonly text: string | undefined;
}

/** How the reader of Terraform's source reaches files. */
export interface TerraformFolders {
  readonly parse: HclParser;
  /** The files of `terraformNames` directly in a folder, whose URI ends with a slash, sorted by name. */
  filesIn(folder: string): readonly SourceFile[] | 'outside';
}

export const terraformNames = /\.(tf|tofu|tfvars)(\.json)?$/i;
export const variableFileNames = /\.tfvars(\.json)?$/i;
/** The files that dsys reads. It doesn't read configurations in JSON, or those of OpenTofu that replace a `.tf` file. */
export const readableNames = /\.tf$|\.tfvars(\.json)?$/i;

export const passPlan = 'pass the output of `terraform show -json PLAN`';

export function folderOf(uri: string): string {
  return uri.slice(0, uri.lastIndexOf('/') + 1);
}
