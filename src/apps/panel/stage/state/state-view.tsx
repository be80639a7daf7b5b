// The variables of one node as a tree, with the changes of its latest step marked.

import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { ValueTree } from '../../../../base/value-tree.ts';
import type { NodeView } from '../../../../output/editor-api/view-model.ts';
import { momentText } from '../../shared/moment-text.ts';
import { Icon, icons } from '../icons.tsx';
import { classes } from '../page.ts';
import type { NodeState } from './node-history.ts';
import { isSame, partsOf, summarize } from './value-words.ts';

/** A long collection shows its changes, and this many of its other items at a time. */
const pageSize = 50;
const maxLength = 70;

interface StateViewProps {
  readonly nodes: readonly NodeView[];
  readonly node: number;
  readonly state: NodeState;
  readonly select: (node: number) => void;
  readonly debug: (() => void) | undefined;
}

export function StateView({ nodes, node, state, select, debug }: StateViewProps): VNode {
  const { variables, changedMs, endedMs } = state;
  const changed = variables.filter(changeOf).length;
  return (
    <aside class="stage-state" aria-label="State of the node">
      <p class="bar">
        <select aria-label="Node" value={node} onChange={(event) => select(Number(event.currentTarget.value))}>
          {nodes.map(({ name }, at) => (
            <option key={name} value={at}>
              {name}
            </option>
          ))}
        </select>
        <span>{changed > 0 && changedMs !== null && `${changed} changed at ${momentText(changedMs, 1)}`}</span>
        {debug && (
          <button type="button" class="link" onClick={debug}>
            Debug from here
          </button>
        )}
        <button type="button" class="icon-button" aria-label="Close the state" onClick={() => select(-1)}>
          <Icon path={icons.cross} />
        </button>
      </p>
      <div class="tree" role="group" aria-label="Variables" tabindex={0}>
        {endedMs !== undefined && <p class="note">{`This run has too many changes to keep those after ${momentText(endedMs, 1)}.`}</p>}
        {endedMs === undefined && variables.length === 0 && <p class="note">This node has no variables.</p>}
        {variables.map((variable) => (
          <Row key={variable.name} {...variable} depth={0} />
        ))}
      </div>
    </aside>
  );
}

interface RowProps {
  readonly name: string;
  /** Undefined if it was just removed. */
  readonly value: ValueTree | undefined;
  /** Undefined if it was just added. */
  readonly before: ValueTree | undefined;
  readonly depth: number;
}

const signs = { added: '+', removed: '−', changed: '●' } as const;

function changeOf({ value, before }: Pick<RowProps, 'value' | 'before'>): keyof typeof signs | undefined {
  if (before === undefined) return 'added';
  if (value === undefined) return 'removed';
  return isSame(value, before) ? undefined : 'changed';
}

function Row(props: RowProps): VNode {
  const { name, value, before, depth } = props;
  const [isOpen, setOpen] = useState(false);
  const change = changeOf(props);
  const hasParts = typeof value === 'object' && value.items.length > 0;
  const text = summarize(value ?? before ?? '', maxLength);
  const earlier = change === 'changed' ? summarize(before ?? '', maxLength / 2) : text;
  const cells = (
    <>
      <i role="img" aria-label={change ?? 'unchanged'}>
        {change && signs[change]}
      </i>
      <span class="name" style={{ paddingLeft: `${14 * depth}px` }}>
        <Icon path={hasParts ? icons[isOpen ? 'open' : 'closed'] : ''} />
        {name}
      </span>
      <span class="text" title={text}>
        {earlier !== text && `${earlier} → `}
        <b>{text}</b>
      </span>
    </>
  );
  if (!hasParts) return <div class={classes('row', change)}>{cells}</div>;
  return (
    <>
      <button type="button" class={classes('row', change)} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {cells}
      </button>
      {isOpen && <Parts value={value} before={before ?? value} depth={depth + 1} />}
    </>
  );
}

function Parts({ value, before, depth }: Omit<RowProps, 'name'>): VNode {
  const [shown, setShown] = useState(pageSize);
  const now = partsOf(value);
  const earlier = partsOf(before);
  const isSet = typeof value === 'object' && value.kind === 'set';
  const all = [...new Set([...now.keys(), ...earlier.keys()])].map((key) => ({ key, value: now.get(key), before: earlier.get(key) }));
  const changes = new Set(all.filter(changeOf).slice(0, shown));
  const listed = all.filter((part, at) => at < shown || changes.has(part));
  return (
    <>
      {listed.map(({ key, ...part }) => (
        <Row key={key} name={isSet ? '' : key} {...part} depth={depth} />
      ))}
      {listed.length < all.length && (
        <button type="button" class="row link" onClick={() => setShown(shown * 4)}>{`Show more of the ${all.length} items`}</button>
      )}
    </>
  );
}
