import type { InputFile } from './input.ts';
import { passPlan, readableNames, terraformNames } from './terraform/source/folders.ts';

/* The formats that describe infrastructure, and that dsys doesn't read. A report names them, so that they can't pass in silence. */

export interface UnreadFormat {
  readonly name: string;
  /** What to pass instead. */
  readonly next?: string;
}

const formats = {
  terraform: { name: 'Terraform source beside a plan' },
  terraformVariants: { name: '`.tf.json` and `.tofu` files', next: passPlan },
  terragrunt: { name: 'Terragrunt', next: passPlan },
  jsonnet: { name: 'Jsonnet', next: 'pass the output of `jsonnet`' },
  bicep: { name: 'Bicep' },
  cloudFormation: { name: 'CloudFormation' },
} as const satisfies Readonly<Record<string, UnreadFormat>>;

/** Whether a plan or state stands for files of this format. */
export function isBehindPlan(format: UnreadFormat): boolean {
  return [formats.terraform, formats.terraformVariants, formats.terragrunt].some((each) => each === format);
}

/** The names that show such a format. CloudFormation is only recognized by its content. */
export const unreadNames = /\.(tf|tofu|tfvars|jsonnet|libsonnet|bicep)$|\bterragrunt\.hcl$/i;

export function unreadFormatOf({ uri, text }: Pick<InputFile, 'uri' | 'text'>): UnreadFormat | undefined {
  if (terraformNames.test(uri)) return readableNames.test(uri) ? formats.terraform : formats.terraformVariants;
  if (/\bterragrunt\.hcl$/i.test(uri)) return formats.terragrunt;
  if (/\.(j|lib)sonnet$/i.test(uri)) return formats.jsonnet;
  if (/\.bicep$/i.test(uri)) return formats.bicep;
  const isTemplate = /\bAWSTemplateFormatVersion\b|\bType"?: *["']?AWS::\w+::/.test(text) && !/\bapiVersion"?\s*:/.test(text);
  return isTemplate ? formats.cloudFormation : undefined;
}

/** Whether a text has objects with which Flux or Argo CD deploys something that dsys doesn't see. */
export function hasDeliveryObjects(text: string): boolean {
  return (
    /\bapiVersion"?: *["']?(helm|kustomize)\.toolkit\.fluxcd\.io\//.test(text) ||
    (/\bkind"?: *["']?Application(Set)?\b/.test(text) && text.includes('argoproj.io/'))
  );
}
