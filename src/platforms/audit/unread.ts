import type { InputFile } from './input.ts';

/* The formats that describe infrastructure, and that dsys doesn't read. A report names them, so that they can't pass in silence. */

export interface UnreadFormat {
  readonly name: string;
  /** What to pass instead. */
  readonly next?: string;
}

const formats = {
  terraform: { name: 'Terraform source', next: 'pass the output of `terraform show -json PLAN`' },
  jsonnet: { name: 'Jsonnet', next: 'pass the output of `jsonnet`' },
  bicep: { name: 'Bicep' },
  cloudFormation: { name: 'CloudFormation' },
} as const satisfies Readonly<Record<string, UnreadFormat>>;

export const terraformSource: UnreadFormat = formats.terraform;

/** The names that show such a format. CloudFormation is only recognized by its content. */
export const unreadNames = /\.(tf|tofu|tfvars|jsonnet|libsonnet|bicep)$/i;

export function unreadFormatOf({ uri, text }: Pick<InputFile, 'uri' | 'text'>): UnreadFormat | undefined {
  if (/\.(tf|tofu|tfvars)(\.json)?$/i.test(uri)) return formats.terraform;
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
