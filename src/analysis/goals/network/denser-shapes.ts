import { formatRatio, roundTo } from '../../../base/units.ts';
import type { System } from '../../../language/model/system.ts';
import type { AttributeCode, SystemCode } from '../../../language/model/system-code.ts';
import { constantFixes, type FixCandidate } from '../../fixes/candidates.ts';
import type { FixDirection } from '../../fixes/fixes.ts';

/** The options of link shapes that give each node more neighbors. */
const densities: readonly string[] = ['degree', 'neighbors', 'attach', 'probability'];

/** In an overlay that draws its links, nobody chooses single ones, but the number of neighbors is a setting. */
export function denserShapeDirections(code: SystemCode, system: System): FixDirection[] {
  return code.links.flatMap(({ edges }, at) => {
    const option = edges.kind === 'shape' && edges.options.find(({ name }) => densities.includes(name));
    if (!option) return [];
    const { value } = option;
    const constant = code.constants.find(({ name }) => value.kind === 'constant' && value.name === name);
    return { candidates: constant ? constantFixes(system, constant) : raiseOption(code, at, option), monotone: false };
  });
}

const maxSteps = 12;

function* raiseOption({ links }: SystemCode, at: number, option: AttributeCode): Generator<FixCandidate> {
  const link = links[at]!;
  const { edges } = link;
  const { name, value: written } = option;
  if (edges.kind !== 'shape' || written.kind !== 'literal' || typeof written.value !== 'number') return;
  const isShare = written.value < 1;
  for (let step = 1; step <= maxSteps; step++) {
    const value = isShare ? roundTo(written.value * 1.25 ** step, 2) : written.value + step;
    const text = isShare ? formatRatio(value) : `${value}`;
    const options = edges.options.map((each) => (each === option ? { ...option, value: { ...written, value } } : each));
    yield {
      title: `Raise \`${name}\` to ${text}`,
      edits: [{ span: written.span, text }],
      cost: 0.5,
      key: `shape ${at} ${text}`,
      overrides: { links: links.with(at, { ...link, edges: { ...edges, options } }) },
    };
  }
}
