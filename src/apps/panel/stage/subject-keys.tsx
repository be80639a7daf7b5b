// The keys that tie a picture to its words: whose nodes it shows, and what has failed if no timeline says so.

import type { VNode } from 'preact';
import { nodeLabel } from '../../../base/node-label.ts';
import { counted, enumerated } from '../../../base/units.ts';
import { describeBands, groupBands } from '../../../output/editor-api/band-words.ts';
import type { BandView } from '../../../output/editor-api/view-model.ts';
import { bandWords } from '../shared/fault-words.ts';
import { FactMarks, markSize, ofFacts } from './fact-mark.tsx';
import { type Footage, findSubjectBox } from './figure/footage.ts';
import type { Film } from './film.ts';
import { icons, Key } from './icons.tsx';
import type { PictureProps } from './picture.ts';

const maxGroups = 3;
const maxFaults = 2;

/** @param numbers of the facts that have no place of their own in the picture. */
export function drawSubjectKey(film: Footage, numbers: readonly number[] = []): VNode | false {
  const text = describeDeployment(film) ?? (numbers.length > 0 && `all of ${film.topology.system}`);
  if (text === false) return false;
  return (
    <span class="key" {...ofFacts(numbers)}>
      {numbers.length > 0 && (
        <svg width={numbers.length * markSize} height={markSize} aria-hidden="true">
          <FactMarks numbers={numbers} x={markSize / 2} y={markSize / 2} />
        </svg>
      )}
      {text}
    </span>
  );
}

/** Names a few failed nodes, for pictures that have no room for their whole names. */
export function drawFailedKey({ film: { topology }, moment: { faults } }: Pick<PictureProps, 'film' | 'moment'>): VNode | false {
  const failed = topology.nodes.flatMap(({ name }, node) => {
    const condition = faults.conditionOf(node);
    return condition ? `${nodeLabel(name)}: ${bandWords[condition]}` : [];
  });
  return failed.length > 0 && failed.length <= maxFaults && <span class="key">{failed.join(', ')}</span>;
}

/** The sides of a prediction are the choice of a check, and not those of any scenario. */
export function drawSplitKey({ isPredicted, account, run }: Footage): VNode | false {
  const model = account.explanation?.trigger.model;
  const isSplit = isPredicted && run.bands.some(({ reach }) => reach?.kind === 'sides');
  return isSplit && Boolean(model) && <span class="key">{`one split that ${model} allows`}</span>;
}

function describeDeployment(film: Footage): string | undefined {
  const { playback } = film.run;
  // A risk or a gap has no explanation.
  const box = film.account.explanation
    ? findSubjectBox(film)
    : playback?.diagram.boxes.find(({ component }) => component === playback.subject);
  if (!box || box.isService || box.nodes.length === 0) return undefined;
  const groups = [...new Set(box.nodes.map((node) => film.topology.nodes[node]?.group ?? ''))];
  return `${box.name} runs on ${groups.length <= maxGroups ? enumerated(groups) : counted(box.nodes.length, 'node')}`;
}

export function listFaultKeys({ hasTime, topology }: Film, bands: readonly BandView[]): VNode[] {
  const faults = hasTime ? [] : groupBands(bands).slice(0, maxFaults);
  return faults.map((same) => <Key path={icons.bolt} look="fill bad" text={describeBands(same, topology).replaceAll('`', '')} />);
}
