import { expect, it } from 'vitest';
import { emptyLibrary } from '../../../../src/language/frontend/library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { thorough } from '../../../../src/pipeline/api.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';

function checked(others: number, effort: number) {
  const uri = 'file:///store.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(
    uri,
    `protocol Keep { requires liveness available(majority(members)) }
    system Store {
      node keeper[4]
      node other[${others}]
      link other -- other
      link keeper -- keeper
      faults Two { crash 2 of keeper }
      run Keep on keeper
      run Keep on other
    }`,
  );
  const { findings, systems } = checkFile(workspace, uri, { effort });
  return { found: findings.map(({ code, fixes }) => [code, fixes?.[0]?.title]), leftOpen: systems[0]?.leftOpen };
}

it('leaves even the first trial of a fix to the thorough check where a system has very many links', () => {
  const fixed = [['DS3004', 'Raise `keeper` from 4 to 5 nodes']];
  expect(checked(20, 1).found).toEqual(fixed);
  expect(checked(330, 1)).toEqual({ found: [['DS3004', undefined]], leftOpen: true });
  expect(checked(330, thorough).found).toEqual(fixed);
});
