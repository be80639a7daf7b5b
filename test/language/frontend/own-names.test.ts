/* Any name of the language or the library may be newer than a user's file that declares the same name. */
import { assert, describe, expect, it } from 'vitest';
import type { CheckedFile } from '../../../src/language/frontend/check-file.ts';
import { expectationWords } from '../../../src/language/frontend/elaborate/metrics.ts';
import { baseScope } from '../../../src/language/frontend/elaborate/symbols.ts';
import { libraryUri } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { library } from '../../support/library.ts';
import { problemsOf } from '../../support/scenario-problems.ts';

const grown = `protocol Grown(
  old: Int = 1,
  setting: Int = 1,
) {
  const fixed = 1
  event Done()
  quorum Enough = majority(members)
  record Entry(value: Int)
  var level = 1
  var total = 0
  fun one(): Int = 1
  fun check() { assert setting * fixed * level * one() * Entry(1).value == 1 and not Enough.met({self}) }
  on start { check()  total = old }
  message Note()
  on m: Note { emit Done() }
  timer tick every 100ms
  on timeout tick { check() }
  invariant Fine { forall m in members: m.level == 1 }
}`;
const grownNames = ['old', 'setting', 'fixed', 'level', 'one'];

const workspace = new Workspace({
  readText: () => undefined,
  library: { list: () => [...library.list(), 'grown'], read: (path) => (path === 'grown' ? grown : library.read(path)) },
});

function checked(text: string): CheckedFile {
  workspace.setText('file:///own.dsys', text);
  const file = workspace.check('file:///own.dsys');
  const errors = file.findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ message }) => message)).toEqual([]);
  return file;
}

type Parts = Partial<Record<'file' | 'system' | 'scenario', string>>;

function problemsIn({ file = '', system = 'run Grown on server', scenario = '' }: Parts): readonly string[] {
  const { systems } = checked(`import Grown from "dsys/grown"
    ${file}
    system S {
      node server[3]
      ${system}
      scenario Try (duration: 1s) { ${scenario} }
    }`);
  return problemsOf(systems[0] ?? assert.fail(), 'Try', 1);
}

function expectToPass(parts: Parts): void {
  expect(problemsIn(parts)).toEqual([]);
}

describe("a system's constant", () => {
  const builtins = [...baseScope('system').visible(), ...expectationWords()].map(({ declaration }) => declaration.name);
  const dominant = ['n', 'members', 'correct', 'messages', 'bytes'];
  const names = [...builtins, ...grownNames].filter((name) => !dominant.includes(name));

  it.each(names)('can be named `%s`', (name) => {
    expectToPass({
      system: `const ${name} = true  run Grown on server`,
      scenario: `expect ${name}  expect ${name} == true  expect reachable(${name} == true)`,
    });
  });

  it('leaves the built-in callable', () => {
    expectToPass({ file: 'const count = 0', scenario: 'expect count(Done) == count' });
  });

  it('stays hidden by the built-ins that describe a run', () => {
    const file = 'const messages = 7  const n = 7';
    expectToPass({ file, scenario: 'expect messages == 0  expect reachable(n == 3)' });
  });
});

describe.each([...grownNames, 'Enough', 'Entry', 'Fine'])('the protocol and the user each keep their `%s`', (name) => {
  it.each([
    `var ${name} = 6  on timeout tick { ${name} = 7  check()  if ${name} == 7 { broadcast Note() } }`,
    `fun ${name}(): Int = 7  on timeout tick { check()  if ${name}() == 7 { broadcast Note() } }`,
    `on timeout tick { let ${name} = 7  check()  if ${name} == 7 { broadcast Note() } }`,
  ])('in an adversary with %s', (body) => {
    expectToPass({ file: `adversary Own for Grown { ${body} }`, scenario: 'at 0s byzantine(server[0], Own)  expect count(Done) > 0' });
  });

  it.each([`const ${name} = 7  runs Grown(old: ${name})`, `runs Grown(old: 7)  quorum ${name} = atleast(1, members)`])(
    'in a product with %s',
    (body) => {
      expectToPass({ file: `product Own { ${body} }`, system: 'run Own on server', scenario: 'expect reachable(server[0].total == 7)' });
    },
  );

  it.each([
    `history ${name} { total + 6 }  lemma Seen { forall m in members: not (7 in m.${name}) }`,
    `record ${name}(a: Int, b: Int)  lemma Seen { ${name}(0, 7).b != 7 }`,
    `lemma ${name} { true }  lemma Seen { false }`,
  ])('in lemmas with %s', (body) => {
    expect(problemsIn({ file: `lemmas Own for Grown { ${body} }` })).toContainEqual(expect.stringContaining('`Seen`'));
  });
});

describe('the library', () => {
  const paths = [...library.list()].filter((path) => !path.startsWith('products/'));

  it.each(paths)('lets users declare every name of %s', (path) => {
    for (const [protocol, exported] of workspace.check(libraryUri(path)).exports) {
      // An external protocol has no adversaries.
      if (exported.kind !== 'protocol' || exported.value.code.isExternal) continue;
      const names = [...exported.value.names.keys()];
      const lines = (line: (name: string) => string): string => names.map(line).join('\n');
      checked(`import ${protocol} from "dsys/${path}"
        adversary Variables for ${protocol} { ${lines((name) => `var ${name} = "own"`)} }
        adversary Functions for ${protocol} { ${lines((name) => `fun ${name}() = "own"`)} }
        adversary Locals for ${protocol} { on start { ${lines((name) => `let ${name} = "own"`)} } }`);
    }
  });
});

it("a library protocol's role hides the group of that name", () => {
  checked(`import Retry from "dsys/service/retry"
    system S { node client  node server  run Retry on client: client, server: server
      scenario Try (duration: 1s) { expect reachable(forall c in client: c in members) } }`);
});
