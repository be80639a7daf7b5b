import { expect, test } from 'vitest';
import { handlerOf } from '../../../src/output/editor-api/handler-of.ts';
import { plantedText } from '../../support/planted.ts';
import { viewOf } from '../../support/run-view.ts';

test('a message leads to the handler of its receiver, and to that of the adversary where one stands in', () => {
  const view = viewOf('B14-too-few-echoes.dsys', 1, plantedText('B14-too-few-echoes'));
  const rows = view.messages.type.flatMap((type, row) => (view.messageTypes[type] === 'Echo' ? [row] : []));
  const toLiar = rows.find((row) => view.messages.to[row] === 0 && view.messages.outcome[row] === 0) ?? -1;
  const toOther = rows.find((row) => view.messages.to[row] === 1 && view.messages.outcome[row] === 0) ?? -1;
  expect(handlerOf(view, toOther)).toMatchObject({ name: 'Echo', adversary: null });
  expect(handlerOf(view, toLiar)).toMatchObject({ name: 'Echo', adversary: 'TwoFaced' });
});

test('an answer to a client has no handler', () => {
  const view = viewOf('R14-no-sessions.dsys', 1, plantedText('R14-no-sessions'));
  const ofNode = (node: string): number => view.topology.nodes.findIndex(({ name }) => name === node);
  const delivered = (to: number): number => view.messages.to.findIndex((node, row) => node === to && view.messages.outcome[row] === 0);
  expect(handlerOf(view, delivered(ofNode('server')))).toMatchObject({ name: 'Add' });
  expect(handlerOf(view, delivered(ofNode('client[0]')))).toBeUndefined();
});
