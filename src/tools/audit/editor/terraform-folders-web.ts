import type { readTerraformFolders as inNode } from './terraform-folders.ts';

/** A browser has no parser for Terraform's source. */
export const readTerraformFolders: typeof inNode = async () => undefined;
