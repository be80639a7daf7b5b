import { shellWord } from '../../../../base/shell-word.ts';
import { listed } from '../../../../base/units.ts';
import type { Bundle } from './bundles.ts';

export interface GapText {
  readonly text: string;
  readonly uri: string;
}

export function failureTexts(bundles: readonly Bundle[]): readonly string[] {
  return bundles.flatMap((each) => (each.gap?.failure ? `can't render ${subjectOf(each)}: ${each.gap.failure}` : []));
}

/**
 * What wasn't rendered, as phrases for "Not checked".
 * @param advice says how to render. Absent if that was asked for.
 */
export function gapTexts(bundles: readonly Bundle[], advice: string | undefined): readonly GapText[] {
  const single = bundles.flatMap((bundle) => {
    const { name, gap } = bundle;
    if (!gap || gap.failure) return [];
    const { of, uri, obstacle } = gap;
    const reason = obstacle ? `, because ${obstacle}` : '';
    if (typeof of === 'object')
      return { text: `${subjectOf(bundle)}${reason}; ${(!obstacle && advice) || 'audit the manifests that it applies'}`, uri };
    const command = `kustomize build ${gap.needsHelm ? '--enable-helm ' : ''}${shellWord(name)} | dsys audit -`;
    return obstacle ? { text: `the Kustomize overlay \`${name}\`${reason}; if you trust it, run \`${command}\``, uri } : [];
  });
  const waiting = Object.entries({ chart: 'Helm chart', overlay: 'changes made by the Kustomize overlay' }).flatMap(([of, noun]) => {
    const own = bundles.filter(({ gap }) => gap?.of === of && !gap.obstacle && !gap.failure);
    const names = [...new Set(own.map(({ name }) => name))];
    return own[0]?.gap ? { text: `the ${noun}${names.length > 1 ? 's' : ''} ${listed(names)}`, uri: own[0].gap.uri } : [];
  });
  const text = `${waiting.map((each) => each.text).join(', and ')}, which must be rendered first; ${advice}`;
  return [...waiting.slice(0, 1).map(({ uri }) => ({ text, uri })), ...single];
}

function subjectOf({ name, gap }: Bundle): string {
  if (typeof gap?.of !== 'object') return `\`${name}\``;
  const { resource, path } = gap.of;
  return `the changes that ${resource.kind} \`${resource.name}\` makes to \`${path || '.'}\``;
}
