import { describe, expect, it } from 'vitest';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { thorough } from '../../../src/pipeline/api.ts';
import { checkFile } from '../../../src/pipeline/check.ts';

/** Two services, of which each can lose two of its three servers. A server does 100 calls a second. */
function checked(rate: number, backOn: 'front' | 'back', effort: number) {
  return checkedText(
    `protocol Front { operation Ask  on op: Ask { reply } }
    protocol Back { operation Tell  on op: Tell { reply } }
    system Shop {
      node front[3] (cpu: 10ms)
      node back[3] (cpu: 10ms)
      node client
      faults Two { crash 2 of front  crash 2 of back }
      run Front on front
      run Back on ${backOn}
      workload asking on client {
        call Ask() to any(front) with (rate: ${rate}/s, timeout: 1s, retries: 9)
        call Tell() to any(${backOn}) with (rate: ${rate}/s, timeout: 1s, retries: 9)
      }
    }`,
    effort,
  );
}

function checkedText(text: string, effort: number) {
  const uri = 'file:///shop.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, text);
  const { findings, systems } = checkFile(workspace, uri, { effort });
  return { isOverloaded: findings.some(({ code }) => code === 'DS3602'), leftOpen: systems.some(({ leftOpen }) => leftOpen) };
}

describe('the load after an outage', () => {
  it('is left to the thorough check where one node could do all the work of its deployments', () => {
    expect(checked(70, 'back', 1)).toEqual({ isOverloaded: false, leftOpen: true });
    expect(checked(70, 'back', thorough)).toEqual({ isOverloaded: false, leftOpen: false });
  });

  it('is looked at while one types where it could not', () => {
    expect(checked(120, 'back', 1).isOverloaded).toBe(true);
  });

  it('counts all deployments that share a node', () => {
    expect(checked(70, 'front', 1).isOverloaded).toBe(true);
  });

  it('is found where one node could do all the work of calm times, but an outage makes more', () => {
    const text = `protocol Copy {
      message Ping
      message Pong
      message Repair
      timer late
      var heard = 0
      operation Put
      on op: Put { heard = 0  broadcast Ping  set late after 100ms  reply }
      on m: Ping { reply Pong }
      on m: Pong { heard += 1  if heard == members.size - 1 { cancel late } }
      on timeout late { for i in 1..50 { broadcast Repair } }
      on m: Repair { }
    }
    system Store {
      node server[3] (cpu: 10ms)
      node client
      faults One { crash 1 of server }
      run Copy on server
      workload writing on client { call Put() to any(server) with (rate: 8/s, timeout: 1s, retries: 9) }
    }`;
    expect(checkedText(text, 1)).toEqual({ isOverloaded: false, leftOpen: true });
    expect(checkedText(text, thorough).isOverloaded).toBe(true);
  });
});
