import type { AstNode } from 'langium';
import type { TextEdit } from '../../findings/finding.ts';
import { childrenOf } from '../../language/frontend/elaborate/walk.ts';
import type { DsysAstType, File, Goal, NameUse } from '../../language/frontend/generated/ast.ts';
import { oldWords } from '../../language/frontend/old-words.ts';
import { spanOfProperty } from '../../language/frontend/syntax.ts';
import { isFaultAction } from '../../language/model/builtins/fault-actions.ts';
import { faultWords } from '../../language/model/builtins/faults.ts';

/** All nodes of one type in a syntax tree, in the order of the text. */
export function findAll<Type extends keyof DsysAstType>(root: AstNode, type: Type): DsysAstType[Type][] {
  const below = childrenOf(root).flatMap((child) => findAll(child, type));
  return root.$type === type ? [root as DsysAstType[Type], ...below] : below;
}

/** Replaces the old words that parse, in the places where 0.8 accepted them. */
export function listRespellings(file: File): TextEdit[] {
  const attributes = findAll(file, 'Budget').flatMap(({ kind, attributes: written }) =>
    (written?.items ?? []).flatMap((item) => respell(item, 'name', (word) => Object.hasOwn(faultWords[kind].attributes, word))),
  );
  const actions = findAll(file, 'FaultAction').flatMap((action) => respell(action, 'action', isFaultAction));
  const goals = findAll(file, 'Goal').flatMap(respellGoal);
  const payloads = [...findAll(file, 'WorkloadCall'), ...findAll(file, 'ScenarioCall')].flatMap((call) => findAll(call, 'NameUse'));
  return [...attributes, ...actions, ...goals, ...payloads.flatMap(nameSize)];
}

function respell<Key extends string>(node: AstNode & Record<Key, string>, key: Key, fits: (word: string) => boolean): TextEdit[] {
  const text = oldWords.get(node[key]);
  return text !== undefined && fits(text) ? [{ span: spanOfProperty(node, key), text }] : [];
}

/** The measure of `requires utilisation <= 80%`. */
function respellGoal({ condition }: Goal): TextEdit[] {
  const measure = condition?.$type === 'Binary' ? condition.left : undefined;
  return measure?.$type === 'NameUse' ? respell(measure, 'name', (word) => word === 'utilization') : [];
}

/** The only argument of `payload` was its size, whatever its name. */
function nameSize({ name, arguments: given }: NameUse): TextEdit[] {
  const [only, other] = name === 'payload' ? (given?.items ?? []) : [];
  if (only?.name === undefined || other || only.name === 'size' || only.name === 'cpu') return [];
  return [{ span: spanOfProperty(only, 'name'), text: 'size' }];
}
