/* The tests of today's shipped files run their scenarios, so a released scenario only has to run once its file has changed. */
import { posix } from 'node:path';
import type { AstNode } from 'langium';
import { parseText } from '../../src/language/frontend/parser.ts';
import { tokenize } from '../../src/language/frontend/syntax/lexer.ts';
import { textOf } from '../../src/language/frontend/syntax.ts';
import { maxSyntaxErrors } from '../../src/readers/limits.ts';

type Read = (path: string) => string | undefined;

/** A file's parts, each as its tokens, so that a reworded comment changes nothing. */
interface Parts {
  /** Imported names, and declarations other than systems. */
  readonly shared: string[];
  /** Each scenario and exploration, together with the system around it. */
  readonly scenarios: Map<string, string>;
}

/** The released scenarios and explorations, as `System.Name`, that today's file has too, with all that they can depend on. */
export function findCoveredScenarios(path: string, readReleased: Read, readToday: Read): string[] {
  const released = split(path, readReleased);
  const today = split(path, readToday);
  if (!released.shared.every((part) => today.shared.includes(part))) return [];
  return [...released.scenarios].flatMap(([name, tokens]) => (today.scenarios.get(name) === tokens ? name : []));
}

const irrelevantToOtherScenarios = ['Scenario', 'Exploration', 'ExpectFinding', 'Accept', 'AcceptUnchecked'];

function split(path: string, read: Read): Parts {
  const { ast } = parseText('', read(path) ?? '');
  const shared = ast.imports.flatMap(({ names, path: from }) => {
    const imported = from.startsWith('.') ? tokensOf(read(posix.join(posix.dirname(path), from)) ?? '') : from;
    return names.map((name) => `${tokensOfNode(name)} from ${imported}`);
  });
  const scenarios = new Map<string, string>();
  for (const declaration of ast.declarations) {
    if (declaration.$type !== 'System') {
      shared.push(tokensOfNode(declaration));
      continue;
    }
    const setting = declaration.members.filter(({ $type }) => !irrelevantToOtherScenarios.includes($type)).map(tokensOfNode);
    for (const member of declaration.members) {
      if (member.$type !== 'Scenario' && member.$type !== 'Exploration') continue;
      scenarios.set(`${declaration.name}.${member.name}`, [...setting, tokensOfNode(member)].join('\n'));
    }
  }
  return { shared, scenarios };
}

function tokensOfNode(node: AstNode): string {
  return tokensOf(textOf(node));
}

function tokensOf(text: string): string {
  const { count, start, end } = tokenize('', text, maxSyntaxErrors);
  return Array.from({ length: count }, (_, at) => text.slice(start[at], end[at])).join(' ');
}
