/* The small protocols of the generator only declare their quorums and pauses. Here they get code that behaves as declared. */
import type { Design, ProtocolName } from './design.ts';
import { textOf } from './print.ts';
import { protocols } from './protocols.ts';

/** The first of the members that hear each other leads. `of` is `m.` outside the protocol. */
export const leads = (of: string) => `not ${of}is_cut_off and ${of}heard.keys.all(p => p > ${of ? 'm' : 'self'})`;

/** A member answers while it hears from a quorum, but not for `pause` after any member has fallen silent or the quorum has returned. */
const watching = (pause: string) => `
  message Beat
  timer tick every 100ms
  var heard: Map<Node, Duration> = {}
  var ready = 0s
  var is_cut_off = false
  on start { heard = peers.associate(p => 0s) }
  on recover { is_cut_off = true }
  on m: Beat from p { heard[p] = monotonic }
  on timeout tick {
    broadcast Beat
    for p in heard.keys { if monotonic - heard[p] > 250ms { ready = max(ready, heard[p] + ${pause})  heard -= p } }
    let has_quorum = Enough.met(heard.keys | {self})
    if is_cut_off and has_quorum { ready = monotonic + ${pause} }
    is_cut_off = not has_quorum
  }
  fun serves(): Bool = not is_cut_off and monotonic >= ready
  show leader: ${leads('')}`;

const answering = 'on op: Put { if serves() { stored = max(stored, op.key)  reply } }';

const forwarding = `
  var waiting: Map<Call, Call> = {}
  on op: Put { if serves() { stored = max(stored, op.key)  for p in log.members { call log.Put(op.key) to p as c  waiting[c] = op } } }
  on r: log.Put { if r.call in waiting { reply to waiting[r.call]  waiting -= r.call } }`;

/** Without it, members that send each other messages must stay connected. */
const worksAlone = 'requires liveness connected_share > 0%';

const handlers: Partial<Record<ProtocolName, string>> = {
  Vote: `${watching('takes')}  ${answering}`,
  Pair: `${worksAlone}  ${watching('takes')}  ${answering}`,
  Opaque: `${worksAlone}  ${watching('1s')}  ${answering}`,
  Front: `${worksAlone}  ${watching('takes')}  ${forwarding}`,
  Steady: 'operation Put(key: Int)  on op: Put { reply }',
};

export function runnableTextOf(design: Design): string {
  return Object.entries(handlers).reduce((text, [name, code]) => {
    const source = protocols[name as ProtocolName].source!;
    return text.replace(source, source.replace(/(on op: Put \{[^}]*\} *)?\}$/, `${code}\n}`));
  }, textOf(design));
}
