import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { toolLists } from './support/tool-lists.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** All TypeScript files below a folder, generated ones left out, as paths relative to the repository. */
function sources(folder: string): string[] {
  const found: string[] = [];
  for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) {
      if (entry.name !== 'generated') found.push(...sources(path));
    } else if (/\.tsx?$/.test(entry.name)) found.push(path);
  }
  return found;
}

/** The modules that a file imports, as paths relative to the repository; packages by their names. */
function importsOf(file: string): string[] {
  const text = readFileSync(join(root, file), 'utf8');
  return [...text.matchAll(/(?:from|import)\s*\(?\s*'([^']+)'/g)].map((match) => {
    const target = match[1] as string;
    return target.startsWith('.') ? relative(root, join(root, file, '..', target)) : target;
  });
}

const below = (parent: string, names: string) => names.split(' ').map((name) => `${parent}/${name}`);

/** A file may import from its own layer and from earlier ones. */
const layers: readonly (readonly string[])[] = [
  ['src/base'],
  ['src/findings'],
  // The defaults of settings can read a derived Δ, so expansion asks `theory` for the slowest routes.
  ['src/language/model', 'src/theory'],
  ['src/compiler'],
  below('src/analysis', 'facts services'),
  below('src/analysis', 'wording rules needs engine'),
  below('src/analysis', 'harms replay goals scorecard fixes'),
  below('src/analysis', 'checks views design'),
  ['src/execution'],
  ['src/language/frontend', 'src/language/project', 'src/readers'],
  ['src/stored', 'src/pipeline'],
  ['src/output'],
  below('src/apps', 'debugger panel extension'),
  [...below('src/apps', 'api cli langium start'), 'language-server'],
  ['src/tools'],
];

/** What an order can't say: the files on the left import none of those on the right. */
const keptApart: readonly (readonly [RegExp, RegExp, reason: string])[] = [
  [
    /^src.(findings.(?!words)|language|theory|compiler|analysis.(facts|services|needs|engine))/,
    /^src.findings.words/,
    'data has no sentences',
  ],
  [/^src.language/, /^src.(compiler|analysis|execution|theory.(?!delays))/, 'the language needs no engine'],
  [/^src.readers/, /^src.(compiler|analysis|execution|language.(?!model))/, 'other formats need no parser and no engine'],
  [/^src.execution/, /^src.analysis.(harms|replay|goals|scorecard|fixes|checks|views|design)/, 'runs judge without the checks'],
  [/^src.stored/, /^src.pipeline/, 'reading a file runs nothing'],
  [/^src.apps.(debugger|panel|extension)/, /^src.(compiler|language|pipeline|output.report)/, 'the editor asks its server'],
];

const product = ['src', 'language-server'].flatMap(sources);

/** These compute, and know nothing of their surroundings. */
const core = [
  ...below('src', 'base findings language/model theory analysis compiler execution/simulator execution/history readers').flatMap(sources),
  ...below('src/tools', 'explorer prover')
    .flatMap(sources)
    .filter((file) => !/^src.tools.\w+.(cli|editor|workers|checkpoint)\b/.test(file)),
];

const layerOf = (file: string) => layers.findIndex((folders) => folders.some((folder) => file.startsWith(`${folder}/`)));

describe('imports point down the architecture', () => {
  /** An entry in `imports` of package.json stands for the files of both platforms. */
  const aliases: Record<string, Record<string, string>> = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).imports;
  const resolve = (target: string) => Object.values(aliases[target] ?? { target }).map((path) => path.replace(/^\.\//, ''));
  const imports = product.flatMap((file) =>
    importsOf(file)
      .flatMap(resolve)
      .map((target) => [file, target] as const),
  );
  const listImports = (isWrong: (file: string, target: string) => boolean) =>
    imports.filter(([file, target]) => isWrong(file, target)).map(([file, target]) => `${file} → ${target}`);

  it('every file is in one of at most 15 layers', () => {
    expect(layers.length).toBeLessThanOrEqual(15);
    expect(product.filter((file) => layerOf(file) < 0)).toEqual([]);
  });

  it('and imports no later one', () => {
    expect(listImports((file, target) => layerOf(target) > layerOf(file) && !toolLists.includes(file))).toEqual([]);
  });

  it('but for the lists of tools, which import their `index.ts`', () => {
    const isEntry = (target: string) => /^src.tools.\w+.(\w+.)?index\.ts$/.test(target);
    expect(listImports((file, target) => toolLists.includes(file) && layerOf(target) > layerOf(file) && !isEntry(target))).toEqual([]);
  });

  it('and tools use only the tools before them', () => {
    const order = ['explorer', 'recorded', 'programs'];
    const toolOf = (file: string) => /^src.tools.(\w+)/.exec(file)?.[1];
    const mayUse = (user = '', used = user) => user === used || order.slice(0, Math.max(0, order.indexOf(user))).includes(used);
    expect(listImports((file, target) => toolOf(file) !== undefined && !mayUse(toolOf(file), toolOf(target)))).toEqual([]);
  });

  it.each(keptApart)('%s imports no %s: %s', (importer, imported) => {
    expect(listImports((file, target) => importer.test(file) && imported.test(target))).toEqual([]);
  });

  it('views and replays read no goals from the model', () => {
    const reading =
      /\bpartitionGoals\b|\b(goalUnder|hasGoal|listGoals|listLoadGoals|findDowntimeLimit)\(|filter\(hasGoal|\bservices?\b\S*(\.|\(\{ [\w, ]*)(survives|goals)\b/;
    const files = ['src/analysis/views', 'src/analysis/replay', 'src/pipeline/replay'].flatMap(sources);
    expect(files.filter((file) => reading.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
  });

  it('the core knows no editor, no LSP and no Langium', () => {
    expect(listImports((file, target) => /^(vscode|langium)/.test(target) && core.includes(file))).toEqual([]);
  });

  it('nothing below the faces needs Node, but its threads, and files of campaigns, explorations and the library', () => {
    const allowed = [
      'src/pipeline/workers/threads-node.ts',
      'src/tools/prover/workers/z3-instance.ts',
      'src/tools/prover/workers/z3.ts',
      'src/base/append-only-file.ts',
      'src/stored/campaign/campaign-entry.ts',
      'src/stored/campaign/campaign-store.ts',
      'src/tools/explorer/checkpoint/checkpoint-file.ts',
      'src/language/frontend/node-library.ts',
      'src/language/frontend/node-pages.ts',
    ];
    const others = [
      ...below('src', 'language/frontend pipeline stored'),
      ...below('src/tools', 'audit/diff audit/sources explorer/checkpoint explorer/workers prover/workers'),
    ];
    const wrong = [...core, ...others.flatMap(sources)]
      .filter((file) => !allowed.includes(file))
      .flatMap((file) =>
        importsOf(file)
          .filter((target) => target.startsWith('node:'))
          .map((target) => `${file} → ${target}`),
      );
    expect(wrong).toEqual([]);
  });
});

/** The import cycles that are intended. Every file of a cycle must match the same pattern. */
const intendedCycles: readonly { readonly files: RegExp; readonly reason: string; readonly atRunTime: boolean }[] = [
  { files: /^src\/language\/frontend\/(elaborate|types)\//, reason: 'type checking recurses over the syntax tree', atRunTime: true },
  { files: /^src\/language\/model\/evaluate\//, reason: 'evaluation recurses over expressions', atRunTime: true },
  { files: /^src\/compiler\/(emit\/|used\.ts)/, reason: 'code generation recurses over expressions and statements', atRunTime: true },
  {
    files: /^src\/execution\/simulator\/(?!run-once|scenario|shrink)/,
    reason: 'the parts of a run refer back to their Kernel',
    atRunTime: false,
  },
  { files: /^src\/analysis\/facts\/cost\/reference-/, reason: 'the hosts of a reference run refer back to it', atRunTime: false },
  { files: /^src\/analysis\/facts\/[^/]+$/, reason: 'Facts caches values that are computed from other Facts', atRunTime: false },
  { files: /^src\/tools\/explorer\//, reason: 'the parts of a search share types', atRunTime: false },
];

/** The strongly connected components of the import graph that have several files (Tarjan's algorithm). */
function importCycles(withTypes: boolean): string[][] {
  const graph = new Map(
    [...sources('src'), ...sources('language-server')].map((file) => {
      const statements = readFileSync(join(root, file), 'utf8').matchAll(/^(?:import|export) (type )?[^;']*from '(\.[^']+)'/gm);
      const followed = [...statements].filter(([, isType]) => withTypes || !isType);
      return [file, followed.map(([, , target]) => join(file, '..', target as string))];
    }),
  );
  const cycles: string[][] = [];
  const stack: string[] = [];
  const done = new Set<string>();
  const visit = (file: string): number => {
    if (done.has(file)) return Number.POSITIVE_INFINITY;
    if (stack.includes(file)) return stack.indexOf(file);
    const depth = stack.push(file) - 1;
    const low = Math.min(depth, ...(graph.get(file) ?? []).map(visit));
    if (low < depth) return low;
    const component = stack.splice(depth);
    for (const each of component) done.add(each);
    if (component.length > 1) cycles.push(component.sort());
    return Number.POSITIVE_INFINITY;
  };
  for (const file of graph.keys()) visit(file);
  return cycles;
}

it.each([
  ['at run time', false],
  ['including types', true],
])('has only the intended import cycles, %s', (_, withTypes) => {
  const allowed = intendedCycles.filter(({ atRunTime }) => withTypes || atRunTime);
  const cycles = importCycles(withTypes);
  const isIn = (cycle: readonly string[], files: RegExp) => cycle.every((file) => files.test(file.replaceAll('\\', '/')));
  expect(cycles.filter((cycle) => !allowed.some(({ files }) => isIn(cycle, files)))).toEqual([]);
  expect(cycles.flat()).toContain(join('src', 'language', 'model', 'evaluate', 'evaluate.ts'));
});

describe('one engine decides what faults do', () => {
  const matching = (folders: string[], pattern: RegExp) =>
    folders.flatMap(sources).filter((file) => pattern.test(readFileSync(join(root, file), 'utf8')));

  it('so only the engine starts its searches', () => {
    const files = matching(['src', 'language-server'], /new DeploymentRules\(|takenRisks|\bsurvivals\b|engine\.(deceptions|sequences)/);
    expect(files.filter((file) => !file.startsWith('src/analysis/engine/'))).toEqual([]);
  });

  it('and other code imports only its public interface', () => {
    const engine = 'src/analysis/engine/';
    const callers = ['src', 'language-server'].flatMap(sources).filter((file) => !file.startsWith(engine));
    const isPrivate = (target: string) => target.startsWith(engine) && target !== `${engine}index.ts`;
    expect(callers.filter((file) => importsOf(file).some(isPrivate))).toEqual([]);
  });

  it('which stays small', () => {
    const lists = readFileSync(join(root, 'src/analysis/engine/index.ts'), 'utf8').matchAll(/\{([^}]*)\}/g);
    const names = [...lists].flatMap(([, list = '']) => list.split(',').filter((name) => name.trim() !== ''));
    expect(names.length).toBeLessThanOrEqual(37);
  });

  it('and nobody else evaluates a requirement', () => {
    const allowed = /^src.analysis.(engine|rules)\b/;
    const files = matching(['src', 'language-server'], /evaluateRequirement/);
    expect(files.filter((file) => !allowed.test(file))).toEqual([]);
  });

  it('and only the explanations of requirements use words', () => {
    expect(matching(['src/analysis/engine', 'src/analysis/needs', 'src/analysis/rules/gaps'], /wording\//)).toEqual([]);
  });
});

it('the stage gets plain data, and imports nothing of the engine', () => {
  const reached = new Set(sources('src/apps/panel/stage'));
  for (const file of reached) for (const target of importsOf(file)) if (/^src.(apps|output.diagram)/.test(target)) reached.add(target);
  expect([...reached].flatMap(importsOf).filter((target) => /^src.(analysis|execution|pipeline)/.test(target))).toEqual([]);
});

describe('a run is a function of its seed', () => {
  it('nothing in the core asks the machine for chance or time', () => {
    const wrong = core.filter((file) => /Math\.random|Date\.now|new Date|performance\.now/.test(readFileSync(join(root, file), 'utf8')));
    expect(wrong).toEqual([]);
  });
});

describe('module-level caches have one owner', () => {
  /** Module-level state that is no cache, by file or folder. A cache belongs in a `Memo` or `WeakMemo` of src/base/memo.ts. */
  const exceptions: Record<string, readonly string[]> = {
    'src/base/memo.ts': ['isEnabled', 'lastName'],
    // Tables of the grammar and of the built-in words, filled on first use. No input changes an entry.
    'src/language/frontend/syntax/': ['matching', 'keywords', 'first'],
    'src/language/frontend/types/': ['simple', 'rows'],
    'src/language/frontend/elaborate/metrics.ts': ['known'],
    'src/language/model/builtins/signature.ts': ['known'],
    // The user's choices in this window, and Node's reports for the run in progress.
    'src/apps/extension/programs.ts': ['picked'],
    'src/apps/panel/editor.ts': ['previousRuns'],
    'src/tools/programs/javascript/rejections.ts': ['reasons'],
    // Registries of objects that are compared by identity.
    'src/language/frontend/elaborate/attributes.ts': ['declarations'],
    'src/language/frontend/elaborate/methods.ts': ['declarations'],
    'src/language/frontend/elaborate/symbols.ts': ['inAdversary', 'shared'],
    'src/language/frontend/syntax/next.ts': ['places', 'placesMade', 'elementIds', 'variants'],
    // A recursion depth, an undo log for one call, and the state of the process.
    'src/compiler/runtime/list.ts': ['raisedFlags'],
    // Each run renews it, and none can observe it.
    'src/compiler/runtime/numbered-table.ts': ['numberings'],
    // Nothing reads them. They only keep V8's layouts alive.
    'src/compiler/runtime/settle-layouts.ts': ['samples'],
    'src/language/frontend/elaborate/functions.ts': ['demandedDepth'],
    'src/apps/cli/': ['running'],
    'src/apps/api/files.ts': ['piped', 'given'],
    'language-server/host/': ['texts'],
  };
  /** Entry points keep the state of their process in variables, so only their containers are checked. */
  const entryPoint =
    /^(src.apps.(cli|extension|panel|start)|src.pipeline.workers|src.tools.(\w+.cli|prover.workers)|language-server.(main|host))\b/;
  const variable = /^(?:export )?(?:let|var) (\w+)/gm;
  const emptyContainer =
    /^(?:export const|const| +(?:private )?static(?: readonly)?) (\w+)(?!\w|: [rR]eadonly)(?:: .*?)? =\s+(?:new (?!\w*Memo\b)\w+(?:<[^=]*(?:=>[^=]*)*>)?\(\)|\[\]|\{\}|Object\.create\(null\));/gm;
  /** Constants whose read-only type has an alias. */
  const emptyConstant = /^(no[A-Z]\w*|none|NO_\w+)$/;
  const stateIn = (text: string, file = ''): string[] =>
    [...(entryPoint.test(file) ? [] : text.matchAll(variable)), ...text.matchAll(emptyContainer)]
      .map((match) => match[1] as string)
      .filter((name) => !emptyConstant.test(name));

  it('so every other module-level variable or empty container is listed as an exception', () => {
    const isListed = (file: string, name: string): boolean =>
      Object.entries(exceptions).some(([path, names]) => file.startsWith(path) && names.includes(name));
    const unlisted = [...sources('src'), ...sources('language-server')].flatMap((file) =>
      stateIn(readFileSync(join(root, file), 'utf8'), file)
        .filter((name) => !isListed(file.replaceAll('\\', '/'), name))
        .map((name) => `${file}: ${name}`),
    );
    expect(unlisted).toEqual([]);
  });

  it('and the usual ways to write a cache are recognized', () => {
    const caches = [
      'let a: string | null = null;',
      'const b = new WeakMap<Code, { readonly at: () => number }>();',
      'export const c: Map<string, number> = new Map();',
      'const d: Record<string, number> = {};',
      'const e: Entry[] = [];',
      '  private static readonly f = new WeakSet<Code>();',
    ];
    const others = [
      "const g = new Set(['a']);",
      'const h: readonly number[] = [];',
      'const i = new WeakMemo<Code, number>();',
      '  const j = new Map();',
    ];
    expect(stateIn([...caches, ...others].join('\n'))).toEqual([...'abcdef']);
  });
});

describe('protocols are data to the tool', () => {
  it('no protocol of the library is named in code', () => {
    const names = sourcesOfLibrary().flatMap((text) => [...text.matchAll(/^protocol (\w+)/gm)].map((match) => match[1] as string));
    expect(names.length).toBeGreaterThan(3);
    // As they are written: in lower case many are words that messages need as well.
    const pattern = new RegExp(`['"\`](${names.join('|')})['"\`]`);
    const wrong = product.filter((file) => pattern.test(readFileSync(join(root, file), 'utf8')));
    expect(wrong).toEqual([]);
  });
});

describe('files have one subject', () => {
  it('none is longer than 500 lines', () => {
    const long = product
      .map((file) => ({ file, lines: readFileSync(join(root, file), 'utf8').split('\n').length }))
      .filter(({ lines }) => lines > 500);
    expect(long).toEqual([]);
  });
});

it('the manual for users points to nothing in test/ but the systems that the pages of the library cite', () => {
  const forContributors = ['architecture.md', join('background', 'dependencies.md')];
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.md') && !forContributors.includes(name),
  );
  expect(
    pages.filter((name) => /(^|[\s`(]|\.\.\/)test\/(?!library-tests\/)|vitest/.test(readFileSync(join(root, 'docs', name), 'utf8'))),
  ).toEqual([]);
});

it('every property is awaited, because otherwise it asserts nothing', () => {
  const floating = /(?<!await )\b(fc\s*\.(assert|sample)|fuzz)\(/;
  expect(sources('test').filter((file) => floating.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
});

describe('every finding has its page', () => {
  it('and every page its finding', () => {
    const inCode = new Set(
      product.flatMap((file) => [...readFileSync(join(root, file), 'utf8').matchAll(/'(DS\d{4})'/g)].map((match) => match[1] as string)),
    );
    const pages = new Set(readdirSync(join(root, 'docs/checks')).map((name) => name.replace(/\.md$/, '')));
    expect([...inCode].filter((code) => !pages.has(code)).sort()).toEqual([]);
    expect([...pages].filter((code) => !inCode.has(code)).sort()).toEqual([]);
  });
});

function sourcesOfLibrary(folder = 'library'): string[] {
  return readdirSync(join(root, folder)).flatMap((name) => {
    const path = join(folder, name);
    return statSync(join(root, path)).isDirectory() ? sourcesOfLibrary(path) : [readFileSync(join(root, path), 'utf8')];
  });
}
