import { uriNear } from '../input.ts';
import type { Mount, Signer } from '../signers/signer.ts';
import { signingKeysOf } from '../signers/signing-keys.ts';
import type { ComposeService } from './project.ts';
import { child, listOf, mountOf, type Tree, wordsOf } from './tree.ts';

/** Undefined unless the service signs with a validator's keys. */
export function signerOf({ name, tree, replicas, environment }: ComposeService): Signer | undefined {
  const image = child(tree, 'image')?.text ?? '';
  const command = ['entrypoint', 'command'].flatMap((key) => wordsOf(child(tree, key))).join(' ');
  const keys = signingKeysOf({
    image,
    command,
    variables: new Map(environment.map(({ key, value }) => [key, value])),
    mounts: listOf(child(tree, 'volumes')).map(mountedAs),
    isPrepared: /\bsh\b|\bbash\b/.test(command),
  });
  const { at } = child(tree, 'deploy', 'replicas') ?? child(tree, 'scale') ?? tree;
  return keys && { ...keys, name, at, copies: replicas };
}

/** All containers share one machine, so only a volume without a source differs between them. */
function mountedAs(volume: Tree): Mount {
  const { source, target: path } = mountOf(volume);
  if (source === '') return { path, files: null };
  if (source.startsWith('.')) return { path, files: uriNear(volume.at.uri, source) };
  return { path, files: `${source}/${child(volume, 'volume', 'subpath')?.text ?? ''}` };
}
