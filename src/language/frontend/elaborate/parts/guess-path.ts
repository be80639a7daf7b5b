import type { Finding } from '../../../../findings/finding.ts';
import { didYouMean } from '../../suggestions.ts';
import type { Frame } from './frames.ts';

/**
 * Points an unknown name to the copies that it may mean: `web` to `cell.web`, and the part's name `Cell` to `cell`.
 * @param name the text at the finding.
 */
export function suggestPath(finding: Finding, name: string, root: Frame, copies: readonly Frame[]): Finding {
  if (root.names.has(name)) return finding;
  const pathOf = ({ family, name: own }: Frame): string => (root.names.has(own) ? own : family);
  const ofPart = copies.find(({ template }) => template.node.name === name);
  const owner = copies.find(({ names }) => names.has(name) && names.get(name)?.node.$type !== 'Parameter');
  const path = ofPart ? pathOf(ofPart) : owner && `${pathOf(owner)}.${name}`;
  if (!path) return finding;
  const { plain: _, ...rest } = finding;
  const why = ofPart ? `\`${name}\` is a part. A path starts with the name of a copy.` : 'A name in a part belongs to each of its copies.';
  return { ...rest, why, ...didYouMean(path, finding.span) };
}
