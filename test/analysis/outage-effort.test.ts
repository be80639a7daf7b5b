import { describe, expect, it } from 'vitest';
import { emptyLibrary } from '../../src/language/library.ts';
import { Workspace } from '../../src/language/workspace.ts';
import { thorough } from '../../src/pipeline/api.ts';
import { checkFile } from '../../src/pipeline/check.ts';

/** Two services, of which each can lose two of its three servers. A server does 100 calls a second. */
function checked(rate: number, backOn: 'front' | 'back', effort: number): { readonly isOverloaded: boolean; readonly leftOpen: boolean } {
  const uri = 'file:///shop.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(
    uri,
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
  );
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

  it('is nothing to look at where one node could do the work of all', () => {
    expect(checked(40, 'back', 1)).toEqual({ isOverloaded: false, leftOpen: false });
  });
});
