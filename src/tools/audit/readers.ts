import { composeReader } from './compose/reader.ts';
import type { InputFile } from './input.ts';
import { kubernetesReader } from './kubernetes/reader.ts';
import { listingReader } from './listings/reader.ts';
import type { Reader } from './reader.ts';
import { terraformReader } from './terraform/reader.ts';
import { terraformSourceReader } from './terraform/source/reader.ts';

/** The first reader that detects a file gets it. Kubernetes comes last, because it takes all other YAML and JSON. */
export const readers: readonly Reader[] = [terraformSourceReader, terraformReader, listingReader, composeReader, kubernetesReader];

export function readerOf(file: InputFile): Reader | undefined {
  return readers.find((reader) => reader.detects(file));
}
