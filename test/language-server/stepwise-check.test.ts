// A check pauses between its subjects, shows what it has found so far, and gives way to an edit.
import { afterEach, expect, it, vi } from 'vitest';
import { CancellationTokenSource } from 'vscode-languageserver';
import { Session } from '../../language-server/runs/session.ts';
import { InterimChecks } from '../../language-server/state/interim.ts';
import { StepwiseChecks } from '../../language-server/state/stepwise-check.ts';
import { withoutCaches } from '../../src/base/memo.ts';
import { emptyLibrary } from '../../src/language/frontend/library.ts';
import type { Pages } from '../../src/language/frontend/pages.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { checkFile } from '../../src/pipeline/check.ts';

const write = (first: number, second: number, lines = '') => `system Shop {
  node a[${first}]
  node b[${second}]
  node c[2]
  service First { needs atleast(2, a) }
  service Second { needs atleast(2, b) }
  service Third { needs atleast(1, c) }
  faults Machine { crash 1 of nodes }
  ${lines}
}`;

let files = 0;

function open(text: string) {
  const uri = `file:///steps/${files++}.dsys`;
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, text);
  const session = new Session(workspace, () => [uri], {} as Pages);
  const interim = new InterimChecks(session);
  /** By subject: the services with an error that the editor shows just before it is judged. */
  const listShown = () => {
    const shown: Record<string, unknown[]> = {};
    for (let step = session.advance(uri); step; step = session.advance(uri)) {
      const { updating } = interim.findingsAt(uri, step);
      shown[step.subject] = updating.filter(({ severity }) => severity === 'error').map(({ service }) => service);
    }
    return shown;
  };
  return { uri, workspace, session, interim, listShown };
}

it('shows the error of a service before the next one is judged', () => {
  expect(open(write(2, 2)).listShown()).toMatchObject({ First: [], Second: ['First'], Third: ['First', 'Second'] });
});

it('keeps an earlier error only until its service is judged again', () => {
  const { uri, workspace, interim, listShown } = open(write(2, 2));
  interim.remember(uri);
  workspace.setText(uri, write(3, 2));
  expect(listShown()).toMatchObject({ First: ['First', 'Second'], Second: ['Second'], Third: ['Second'] });
});

it.each(['accept stops of First because "known"', 'expect finding DS3901 because "known"'])('never shows an error despite `%s`', (line) => {
  const { session, uri, listShown } = open(write(2, 3, line));
  expect(Object.values(listShown()).flat()).toEqual([]);
  expect(session.report(uri).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});

it('shows no error of a deployment that the error of its service then replaces', () => {
  const vote = 'protocol Vote { quorum Most = majority(members)  requires liveness available(Most) }';
  const { listShown } = open(`${vote} ${write(3, 3, 'run Vote on c  service Fourth { needs Vote }')}`);
  expect(listShown()).toMatchObject({ First: [], Fourth: [], Shop: ['Fourth'] });
});

it('ends with the findings of a fresh check, after an edit at any step', async () => {
  for (let steps = 0; steps < 7; steps++) {
    const { uri, workspace, session } = open(write(2, 3));
    for (let step = 0; step < steps; step++) session.advance(uri);
    workspace.setText(uri, write(3, 2));
    await session.stepwise.complete(uri);
    expect(session.isReportAtHand(uri)).toBe(true);
    expect(session.report(uri).findings).toEqual(withoutCaches(() => checkFile(workspace, uri, { fixes: false })).findings);
  }
});

afterEach(() => vi.restoreAllMocks());

it('pauses for all who wait, tells each of them, and stops for one that cancels', async () => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const subjects = ['First', 'Second', 'Third'];
  const checks = new StepwiseChecks(() => {
    now += 50;
    const subject = subjects.shift();
    return subject ? { subject, judged: [], listFindings: () => [] } : null;
  });
  const source = new CancellationTokenSource();
  const [patient, hasty]: [string[], string[]] = [[], []];
  const waiting = [
    checks.complete('file', undefined, ({ subject }) => patient.push(subject)),
    checks.complete('file', source.token, ({ subject }) => {
      hasty.push(subject);
      source.cancel();
    }),
  ];
  expect(subjects).toEqual(['Second', 'Third']);
  await Promise.all(waiting);
  expect([patient, hasty]).toEqual([['First', 'Second', 'Third'], ['Second']]);
});
