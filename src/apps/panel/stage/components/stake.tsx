// Who holds the votes of a deployment, and below that the share that has failed, marked where it blocks a quorum and where it is one.

import type { VNode } from 'preact';
import { Ballot } from '../../../../output/diagram/ballot.ts';
import type { Box, Stake } from '../../../../output/diagram/diagram.ts';
import type { Target } from '../fault-lines.ts';
import { classes, measure } from '../page.ts';
import { asButton, asOverlay, type PictureProps } from '../picture.ts';
import type { Situation } from './playback.ts';

interface StakeProps extends Pick<PictureProps, 'choose' | 'moment'> {
  readonly box: Box;
  readonly stake: Stake;
  readonly situation: Situation;
  readonly width: number;
}

const maxTabStops = 12;

export function StakeBar({ box, stake, situation, moment, width, choose }: StakeProps): VNode {
  const ballot = new Ballot(box, stake);
  const xOf = (weight: number): number => 1 + ((width - 2) * weight) / ballot.total;
  let before = 0;
  const parties = stake.parties.map(({ label, nodes, domain }, at) => {
    const weight = ballot.sum(nodes);
    const x = xOf(before);
    const length = xOf(weight) - 1;
    before += weight;
    const isFailed = nodes.every((node) => situation.nodes.has(node));
    const text = ballot.listLabels(`${isFailed ? '✗ ' : ''}${label}`, weight).find((each) => measure(each) <= length - 6);
    const target: Target = domain < 0 ? { kind: 'node', node: nodes[0] as number } : { kind: 'domain', name: label };
    const title = `${label}, ${ballot.format(weight)} of the votes in ${box.name}`;
    const [first = 0, second = 0] = [0, 1].map((camp) => xOf(ballot.sum(nodes.filter((node) => moment.camps.get(node) === camp))) - 1);
    return (
      <g class={classes('party', isFailed && 'bad')}>
        <rect class="body" x={x} y="1" width={length} height="20" {...asButton(title, target, choose)} tabindex={at < maxTabStops ? 0 : -1}>
          <title>{title}</title>
        </rect>
        <g {...asOverlay}>
          <rect class="excess camp-0" x={x} y="18" width={first} height="4" />
          <rect class="excess camp-1" x={x + first} y="18" width={second} height="4" />
          <text x={x + length / 2} y="11">
            {text}
          </text>
        </g>
      </g>
    );
  });
  const { weight: failed, text } = ballot.describeFaults(situation);
  const spare = ballot.total - stake.quorum;
  return (
    <div class="stake">
      <p>
        <b>{box.name}:</b> {text}
        <span>{`halts above ${ballot.format(spare)}, quorum ${ballot.format(stake.quorum)}`}</span>
      </p>
      <svg width={width} height="35" role="group" aria-label={`The votes in ${box.name}`}>
        {parties}
        <rect class="lacks" x="1" y="26" width={width - 2} height="5" />
        <rect class="excess bad" x="1" y="26" width={xOf(failed) - 1} height="5" />
        <path class="least" d={`M${xOf(spare)} 23v11M${xOf(stake.quorum)} 23v11`} />
      </svg>
    </div>
  );
}
