// The decisions of a fork side by side, opened at their first difference.

import type { VNode } from 'preact';
import { nameNodes } from '../../../output/editor-api/band-words.ts';
import type { TopologyView } from '../../../output/editor-api/view-model.ts';
import { Icon, lookOfCamp } from './icons.tsx';
import { classes } from './page.ts';
import type { Fork } from './shown.ts';
import { findDifference, summarize } from './state/value-words.ts';

const maxCards = 3;
const maxRows = 3;

export function ForkCards({ fork, topology }: { readonly fork: Fork; readonly topology: TopologyView }): VNode {
  const camps = fork.camps.slice(0, maxCards);
  const { path, rows } = findDifference(camps.map(({ value }) => value));
  const first = Math.max(
    0,
    Math.min(
      rows.findIndex(({ differs }) => differs),
      rows.length - maxRows,
    ),
  );
  return (
    <div class="fork-cards" role="group" aria-label="The first decisions that differ">
      {camps.map(({ nodes }, camp) => {
        const { shape, hue, letter } = lookOfCamp(camp);
        return (
          <div key={letter} class={`fork-card ${hue}`}>
            <p>
              <Icon path={shape} look="fill" />
              <b>{`${letter}: decision ${fork.position + 1}`}</b>
              <span>{nameNodes(nodes, topology).replaceAll('`', '')}</span>
            </p>
            {path && <p class="path">{path}</p>}
            {rows.slice(first, first + maxRows).map(({ key, values, differs }) => (
              <p key={key} class={classes('field', differs && 'differs')}>
                <span>{`${differs ? '≠' : '='} ${key}`}</span>
                <span>{summarize(values[camp] ?? '–', 40)}</span>
              </p>
            ))}
          </div>
        );
      })}
    </div>
  );
}
