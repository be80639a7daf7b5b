/* Any name of the language or the library may be newer than a user's file that declares the same name. */
import { assert, describe, expect, it } from 'vitest';
import type { CheckedFile } from '../../src/language/frontend/check-file.ts';
import { expectationWords } from '../../src/language/frontend/elaborate/metrics.ts';
import { baseScope } from '../../src/language/frontend/elaborate/symbols.ts';
import { libraryUri } from '../../src/language/frontend/library.ts';
import { keywords } from '../../src/language/frontend/syntax/tokens.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { library } from '../support/library.ts';
import { problemsOf } from '../support/scenario-problems.ts';
import { recordModule } from '../surface/library.ts';
import { Recorder } from '../surface/record.ts';
import { releasedSurface, releases } from './releases.ts';

const grown = `protocol Grown(
  old: Int = 1,
  /** Since 0.4. */
  setting: Int = 1,
) {
  /** Since 0.4. */
  const fixed = 1
  /** Since 0.4. */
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
const grownNames = ['setting', 'fixed', 'level', 'one'];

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
  const released = releasedSurface('5fc7739b');
  const laterKeywords = [...keywords.keys()].filter((name) => /^\w+$/.test(name) && !released.has(`language > keyword ${name}`));
  const builtins = [...baseScope('system').visible(), ...expectationWords()].map(({ declaration }) => declaration.name);
  const dominant = ['n', 'members', 'correct', 'messages', 'bytes'];
  const names = [...builtins, ...laterKeywords, ...grownNames].filter((name) => !dominant.includes(name));

  it.each(names)('can be named `%s`', (name) => {
    expectToPass({
      system: `const ${name} = true  run Grown on server`,
      scenario: `expect ${name}  expect ${name} == true  expect reachable(${name} == true)`,
    });
  });

  it('leaves the built-in callable', () => {
    expectToPass({ file: 'const count = 0', scenario: 'expect count(Done) == count' });
  });

  it('stays hidden where released files can rely on that', () => {
    const file = 'const messages = 7  const n = 7  const old = 7';
    expectToPass({ file, scenario: 'expect messages == 0  expect reachable(n == 3 and old == 1)' });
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

it("a later event doesn't make the user's ambiguous", () => {
  const file = 'protocol Own { event Done()  on start { emit Done() } }';
  expectToPass({ file, system: 'run Grown on server  run Own on server', scenario: 'expect count(Done) == 3' });
});

it('a renamed function keeps its former name', () => {
  checked('import Tangle from "dsys/ledger/tangle"  adversary Own for Tangle { on start { assert liars(1.0, 0.0) > 0 } }');
});

describe('the library', () => {
  // Additions have been marked since 0.3.
  const surfaces = releases.slice(2).map(({ commit }) => releasedSurface(commit));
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

  it.each(paths)('marks the additions to %s with "Since VERSION."', (path) => {
    const file = workspace.check(libraryUri(path));
    const today = new Recorder();
    recordModule(today, path, file);
    for (const item of today.surface.keys()) {
      const [, protocol = '', name] =
        /^(.* > protocol \w+) > (?:parameter|constant|quorum|uses|type|operation|event|property) (?:\w+\.)?(\w+)$/.exec(item) ?? [];
      const isAddition = surfaces.some((released) => released.has(protocol) && !released.has(item));
      if (!isAddition) continue;
      const comments = file.declarations.filter((each) => each.name === name).map(({ documentation }) => documentation);
      expect(comments.join('\n'), item).toMatch(/Since \d+\.\d+\./);
    }
  });
});
