import type { InputFile } from '../../input.ts';
import { rivalsAmong } from '../../kubernetes/objects.ts';
import type { Overlay } from './overlays.ts';

/** Files that are deployed together. */
export interface AuditEnvironment {
  /** Null for the files that belong to no chart or overlay. */
  readonly name: string | null;
  readonly files: readonly InputFile[];
  /** Set if an overlay's changes weren't applied, so that nothing can be said to survive. These are its targets. */
  readonly unapplied?: Overlay['targets'] | undefined;
  /** Whether it is the result of the changes that an object of Flux or Argo CD makes to a folder. */
  readonly isDelivered?: boolean;
}

/** Joins what runs in one cluster. A bundle stays apart if another defines the same workload, or if its patches weren't applied. */
export function joinBundles({
  name,
  bundles,
}: {
  readonly name: string;
  readonly bundles: readonly AuditEnvironment[];
}): readonly AuditEnvironment[] {
  const known = bundles.filter(({ files, unapplied }) => files.length > 0 && !unapplied?.size);
  const rivals = rivalsAmong(known, ({ files }) => files);
  const joined = known.filter((each) => !rivals.includes(each));
  if (joined.length < 2) return bundles;
  const { unapplied } = joined.find((each) => each.unapplied) ?? {};
  return [{ name, files: joined.flatMap(({ files }) => files), unapplied }, ...bundles.filter((each) => !joined.includes(each))];
}
