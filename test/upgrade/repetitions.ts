/* Most of a release is repeated by the next one, or by today's files. What has the same tokens there is only checked there. */
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { AstNode } from 'langium';
import { maxSyntaxErrors } from '../../src/language/frontend/limits.ts';
import { parseText } from '../../src/language/frontend/parser.ts';
import { tokenize } from '../../src/language/frontend/syntax/lexer.ts';
import { textOf } from '../../src/language/frontend/syntax.ts';
import { type ReleasedFile, releasedFiles, releasedText } from './releases.ts';

/** Today's version of a released file. Releases up to 0.6 kept the library's tests in other folders. */
export function currentText(path: string): string | undefined {
  const url = new URL(`../../${path.replace(/^(test\/library|docs\/systems|library-tests)\//, 'test/library-tests/')}`, import.meta.url);
  return existsSync(url) ? readFileSync(url, 'utf8') : undefined;
}

/** Whether a later release or today's tree has the whole file, and the files that it imports. */
export function isRepeatedLater(file: ReleasedFile, readToday = currentText): boolean {
  const then = releasedParts(file);
  return laterVersions(file, readToday).some((later) => later.tokens === then.tokens && hasAllShared(later, then));
}

/** The systems of a file that a later release or today's tree has, with everything that they can depend on. */
export function repeatedSystems(file: ReleasedFile, readToday = currentText): Set<string> {
  // Such a comment is judged on the findings of the whole file.
  if (/\/[/*].*expect finding/.test(file.text)) return new Set();
  const then = releasedParts(file);
  const versions = laterVersions(file, readToday).filter((later) => hasAllShared(later, then));
  const repeated = new Set(versions.flatMap(({ systems }) => [...systems.values()]));
  return new Set([...then.systems].flatMap(([name, tokens]) => (repeated.has(tokens) ? [name] : [])));
}

/**
 * The scenarios and explorations of a file, as `System.Name`, that other tests already run: today's file at the same path has
 * them, and everything that they can depend on, with the same tokens. So a reworded comment doesn't make a scenario run twice.
 */
export function alreadyCovered(file: ReleasedFile, readToday = currentText): Set<string> {
  const then = releasedParts(file);
  const now = partsOf(file.path, readToday);
  if (!hasAllShared(now, then)) return new Set();
  return new Set([...then.scenarios].flatMap(([name, tokens]) => (now.scenarios.get(withCurrentNames(name)) === tokens ? [name] : [])));
}

function laterVersions(file: ReleasedFile, readToday: typeof currentText): Parts[] {
  const name = posix.basename(file.path);
  const following = releasedFiles.slice(releasedFiles.indexOf(file));
  const later = following.filter(({ release, path }) => release !== file.release && posix.basename(path) === name);
  return [...later.map(releasedParts), partsOf(file.path, readToday)];
}

/** Applies the renamings of systems, fault models, scenarios, adversaries and nodes since the releases, which change no run. */
function withCurrentNames(text: string): string {
  return text
    .replaceAll('ChaosOfLiars', 'ByzantineChaos')
    .replace(/Liars?(?![a-z])|\bReplayer\b/g, 'Byzantine')
    .replace(/\bliar(?=s?\b)/g, 'attacker');
}

/** A file and its parts, each as tokens. */
interface Parts {
  readonly tokens: string;
  /** Imported names, and declarations other than systems. */
  readonly shared: string[];
  readonly systems: Map<string, string>;
  /** Each scenario and exploration, together with the system around it. */
  readonly scenarios: Map<string, string>;
}

const hasAllShared = (later: Parts, earlier: Parts): boolean => earlier.shared.every((part) => later.shared.includes(part));

const releasedParts = ({ release, path }: ReleasedFile): Parts => partsOf(path, (each) => releasedText(release, each));

const partsByText = new Map<string, Parts>();

function partsOf(path: string, read: (path: string) => string | undefined): Parts {
  const text = read(path) ?? '';
  const parts = partsByText.get(text) ?? split(text, (from) => read(posix.join(posix.dirname(path), from)) ?? '');
  if (!/from "\./.test(text)) partsByText.set(text, parts);
  return parts;
}

function split(text: string, readImport: (from: string) => string): Parts {
  const { ast } = parseText('', text);
  const tokensOfNode = (node: AstNode): string => tokensOf(textOf(node));
  const shared = ast.imports.flatMap(({ names, path: from }) => {
    const imported = from.startsWith('.') ? tokensOf(readImport(from)) : from;
    return names.map((name) => `${tokensOfNode(name)} from ${imported}`);
  });
  const systems = new Map<string, string>();
  const scenarios = new Map<string, string>();
  for (const declaration of ast.declarations) {
    if (declaration.$type !== 'System') {
      shared.push(tokensOfNode(declaration));
      continue;
    }
    systems.set(declaration.name, tokensOfNode(declaration));
    const setting = declaration.members
      .filter(({ $type }) => !['Scenario', 'Exploration', 'ExpectFinding', 'Accept', 'AcceptUnchecked'].includes($type))
      .map(tokensOfNode);
    for (const member of declaration.members) {
      if (member.$type !== 'Scenario' && member.$type !== 'Exploration') continue;
      scenarios.set(`${declaration.name}.${member.name}`, [...setting, tokensOfNode(member)].join('\n'));
    }
  }
  return { tokens: tokensOf(text), shared, systems, scenarios };
}

function tokensOf(text: string): string {
  const { count, start, end } = tokenize('', text, maxSyntaxErrors);
  return withCurrentNames(Array.from({ length: count }, (_, at) => text.slice(start[at], end[at])).join(' '));
}
