import signers from '../../../../library/signers.json' with { type: 'json' };
import { isSpellingOf } from '../kubernetes/configuration.ts';
import { flagsIn } from '../kubernetes/setting-texts.ts';
import type { SignerContainer, SignerEntry, SigningKeys } from './signer.ts';

/* Recognizes the programs that sign with a validator's keys, and finds out where their copies get the keys. */

const patterns = (signers as readonly SignerEntry[]).map((entry) => ({
  entry,
  image: new RegExp(`(^|/)(${entry.image})(:[^/]*|@.*)?$`),
  program: new RegExp(`(^|[\\s/])(${entry.program})(\\s|$)`),
}));

function clientsOf(image: string, command: string): readonly SignerEntry[] {
  return patterns.flatMap((each) => (each.image.test(image) || each.program.test(command) ? each.entry : []));
}

/** Tells cheaply whether `signingKeysOf` can find anything. */
export function maySign(image: string, command: string): boolean {
  return clientsOf(image, command).length > 0;
}

/** Undefined if the container doesn't sign. */
export function signingKeysOf(container: SignerContainer): SigningKeys | undefined {
  const entry = clientsOf(container.image, container.command).find((each) => signs(each, container));
  if (!entry) return undefined;
  const [setting, value] = settingIn(container, entry.keys) ?? [];
  const unknown = { entry, setting, areShared: false, files: undefined };
  if (settingIn(container, entry.remote ?? [])) return unknown;
  const { mounts, isPrepared } = container;
  const areCopiesEqual = !isPrepared && !isScript(container.command) && mounts.every(({ files }) => files !== null);
  if (setting === undefined) return { ...unknown, areShared: areCopiesEqual };
  const [path = ''] = value?.replace(/["']/g, '').split(':') ?? [];
  // A variable can give each copy its own path.
  if (!/^\/[^$`]*$/.test(path)) return unknown;
  if (mounts.some((mount) => mount.files === null && isInside(mount.path, path))) return unknown;
  const [mount] = mounts.filter((each) => isInside(path, each.path)).sort((a, b) => b.path.length - a.path.length);
  if (!mount) return { ...unknown, areShared: areCopiesEqual };
  if (mount.files === null) return unknown;
  return { entry, setting, areShared: true, files: folder(`${mount.files}/${folder(path).slice(folder(mount.path).length)}`) };
}

function signs({ when = '', unless }: SignerEntry, { command, variables, mounts }: SignerContainer): boolean {
  const texts = [command, ...variables.keys()];
  const matches = (pattern: string): boolean => texts.some((text) => new RegExp(pattern, 'i').test(text));
  // A start script hides the subcommand, but not the keys that it is given.
  const isScripted = isScript(command) && mounts.some(({ path }) => /validator.?keys|keystores/i.test(path));
  return (isScripted || matches(when)) && (unless === undefined || !matches(unless));
}

function isScript(command: string): boolean {
  return /^\S+\.sh$/.test(command.trim());
}

function settingIn({ command, variables }: SignerContainer, keys: readonly string[]): readonly [string, string | undefined] | undefined {
  const all = [...flagsIn(command, '').map(({ key, value }) => [key, value] as const), ...variables];
  return keys.flatMap((key) => all.filter(([name]) => isSpellingOf(name, key)).map(([, value]) => [key, value] as const))[0];
}

function folder(path: string): string {
  return `${path}/`.replace(/\/(\.?\/)+/g, '/');
}

function isInside(inner: string, outer: string): boolean {
  return folder(inner).startsWith(folder(outer));
}
