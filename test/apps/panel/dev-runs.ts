// What `dev-page.mjs` shows: messages as the extension would send them.

import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { type Origin, protocolVersion, type ToPanel } from '../../../src/output/editor-api/panel-messages.ts';
import { toViewModel } from '../../../src/output/editor-api/to-view-model.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { stepViewOf } from '../../../src/tools/explorer/workers/step-through.ts';
import { bankRun, faultyRun, madeUpResult, madeUpSystem, span, TraceBuilder } from './made-up-run.ts';

const origin: Origin = { uri: 'file:///bank.dsys', system: 'Bank', scenario: 'LeaderCrash', seed: 17 };

/** A run to show. */
type Shown = Extract<ToPanel, { readonly type: 'show' }>;

function run(heartbeatMs: number, durationMs: number): Shown {
  const { system, result } = bankRun(heartbeatMs, durationMs);
  const placeOf = ({ uri, start }: { uri: string; start: number }) => ({ uri, line: start, character: 0 });
  return { version: protocolVersion, type: 'show', origin, subject: { kind: 'run', run: toViewModel(system, result, placeOf) } };
}

/** Two votes of two candidates: the third one decides. */
function steps(): Shown {
  const uri = 'file:///vote.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: { read: () => undefined, list: () => [] } });
  workspace.setText(uri, vote);
  const [code] = workspace.check(uri).systems;
  const found = code && runExplorations({ code, constants: {}, scenarios: [] }).results[0]?.explored?.found[0]?.steps;
  const standing = code && stepViewOf(code, 'TwoCandidates', found ?? [], true);
  if (!standing) throw new Error('there is nothing to step through');
  const view = { ...standing, system: 'Vote', exploration: 'TwoCandidates', faultModel: 'OneCrash', handlers: [], insertAt: null };
  return { version: protocolVersion, type: 'show', origin, subject: { kind: 'steps', steps: view } };
}

const vote = `protocol Vote {
  message Ask(term: Int)
  message Grant(term: Int)
  var granted = 0
  var votes = 0
  operation Run(term: Int)
  on op: Run { votes = 1  broadcast Ask(op.term)  reply }
  on m: Ask from candidate { granted = m.term  send Grant(m.term) to candidate }
  on m: Grant { votes += 1 }
  invariant OneLeader { members.count(m => m.votes >= 2) <= 1 }
}
system Voting {
  node replica[3]
  node client
  faults OneCrash { crash 1 of replica }
  run Vote on replica
  explore TwoCandidates under OneCrash {
    call Run(term: 1) from client to replica[0]
    call Run(term: 2) from client to replica[1]
  }
}
`;

export const messages: Readonly<Record<string, () => Shown>> = {
  bank: () => run(50, 30_000),
  wide: () => run(50, 30_000),
  busy: () => run(20, 30_000),
  /** Without a violation the view opens at the first fault: a crash. */
  crash: () => {
    const message = run(50, 30_000);
    if (message.subject.kind !== 'run') return message;
    const calm = { ...message.subject.run, verdicts: message.subject.run.verdicts.filter(({ passed }) => passed), passed: true };
    return { ...message, subject: { kind: 'run', run: calm } };
  },
  /** A thousand nodes, lost messages, a run-time error. */
  many: () => {
    const system = madeUpSystem({ groups: [{ name: 'peer', size: 1000 }] });
    const builder = new TraceBuilder(system.nodes.map(({ name }) => name));
    for (let link = 0; link < 900; link += 1) {
      const from = (link * 7) % 1000;
      const to = (link * 13 + 5) % 1000;
      builder.add(link * 2, EventKind.send, { node: from, peer: to, name: `Gossip${link % 9}`, link, detail: `rumor: ${link}` });
      const end = link % 11 === 0 ? EventKind.lose : EventKind.deliver;
      builder.add(link * 2 + 40, end, { node: to, peer: from, name: `Gossip${link % 9}`, link });
      if (link % 5 === 0) builder.add(link * 2 + 40, EventKind.state, { node: to, name: 'rumors', detail: `{${link}, ${link + 1}}` });
    }
    const plain = madeUpResult(builder.build());
    const error = {
      message: 'index 3 of a list of 2 elements',
      span,
      node: 'peer[4]',
      time: 1_800_000_000,
      kind: 'error' as const,
      deployment: 0,
    };
    const result = { ...plain, passed: false, shown: plain.shown && { ...plain.shown, error } };
    const place = { uri: span.uri, line: 3, character: 4 };
    return { version: protocolVersion, type: 'show', origin, subject: { kind: 'run', run: toViewModel(system, result, () => place) } };
  },
  /** Every kind of fault that lasts, and every kind of verdict. */
  faults: () => {
    const { system, result } = faultyRun();
    return { version: protocolVersion, type: 'show', origin, subject: { kind: 'run', run: toViewModel(system, result, () => null) } };
  },
  steps,
};
