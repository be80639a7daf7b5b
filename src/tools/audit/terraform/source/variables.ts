import { uniqueBy } from '../../../../base/unique-by.ts';
import { fileNameOf, InputError } from '../../input.ts';
import type { Attribute, Expression } from '../hcl/syntax.ts';
import { Unknown } from '../hcl/values.ts';
import { folderOf, type SourceFile, variableFileNames } from './folders.ts';
import type { Modules } from './modules.ts';
import type { Root } from './roots.ts';

/** What the files of variables give a variable of the root module. Undefined if they leave it to its default. */
export type RootValues = (name: string) => Attribute | Unknown | undefined;

const maxJsonDepth = 100;

/**
 * Later files win: `terraform.tfvars`, the `*.auto.tfvars`, and then those on the command line. If that names none, any of the other files
 * may be the one that is applied, so the variables that they set are unknown.
 */
export function rootValues(root: Root, modules: Modules): RootValues {
  const { module, variableFiles } = root;
  const all = variableFilesOf(root);
  const beside = (names: RegExp): readonly SourceFile[] => all.filter(({ uri }) => folderOf(uri) === module.folder && names.test(uri));
  const automatic = [...beside(/\/terraform\.tfvars(\.json)?$/), ...beside(/\.auto\.tfvars(\.json)?$/)];
  const named = variableFiles.filter(({ uri, isNamed }) => isNamed && !automatic.some((each) => each.uri === uri));
  const read = (file: SourceFile) => ({ name: fileNameOf(file.uri), values: valuesIn(file, modules) });
  const applied = [...automatic, ...named].map(read);
  const optional = named.length > 0 ? [] : all.filter((file) => !automatic.includes(file)).map(read);
  return (variable) => {
    const maySet = ({ values }: (typeof applied)[number]): boolean => !values || values.has(variable);
    const other = optional.find(maySet);
    const next = 'name the `.tfvars` file that applies on the command line';
    if (other) return new Unknown(`\`var.${variable}\`, which \`${other.name}\` may set`, { next });
    const last = applied.findLast(maySet);
    if (!last) return undefined;
    return last.values?.get(variable) ?? new Unknown(`\`var.${variable}\`, which \`${last.name}\` may set`, { next: 'repair that file' });
  };
}

/** What each file that may apply gives a variable. */
export function possibleValues(root: Root, modules: Modules): (name: string) => readonly Expression[] {
  const all = variableFilesOf(root).map((file) => valuesIn(file, modules));
  return (name) => all.flatMap((values) => values?.get(name)?.value ?? []);
}

function variableFilesOf({ module, variableFiles }: Root): readonly SourceFile[] {
  return uniqueBy([...module.files.filter(({ uri }) => variableFileNames.test(uri)), ...variableFiles], ({ uri }) => uri);
}

function valuesIn(file: SourceFile, modules: Modules): ReadonlyMap<string, Attribute> | undefined {
  const { uri, text } = file;
  if (!/\.json$/i.test(uri) || text === undefined) return modules.bodyOf(file)?.attributes;
  const values = jsonObjectOf(text);
  if (!values && !modules.errors.some((error) => error.uri === uri))
    modules.errors.push(new InputError("this isn't a JSON object", uri, 1));
  if (!values) return undefined;
  return new Map(
    Object.entries(values).map(([name, value]) => {
      const start = Math.max(0, text.indexOf(`"${name}"`));
      return [name, { value: expressionOf(value, 0), at: { uri, start, end: Math.min(text.length, start + name.length + 2) } }];
    }),
  );
}

function jsonObjectOf(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function expressionOf(json: unknown, depth: number): Expression {
  if (typeof json !== 'object' || json === null) return { kind: 'literal', value: json as string | number | boolean | null };
  if (depth > maxJsonDepth) return { kind: 'unsupported' };
  if (Array.isArray(json)) return { kind: 'tuple', items: json.map((item) => expressionOf(item, depth + 1)) };
  return { kind: 'object', entries: Object.entries(json).map(([key, item]) => [expressionOf(key, 0), expressionOf(item, depth + 1)]) };
}
