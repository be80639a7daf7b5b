import { readFileSync } from 'node:fs';
import { Client, InMemoryTransport } from '@modelcontextprotocol/client';
import { parse } from 'yaml';
import { ExitCode } from '../../src/apps/api/exit-code.ts';
import * as api from '../../src/apps/api/index.ts';
import { agentServer } from '../../src/apps/cli/agent/tools.ts';
import { commandLine } from '../../src/apps/cli/command-line.ts';
import { addCompletion } from '../../src/apps/cli/completion.ts';
import { templates } from '../../src/apps/cli/templates.ts';
import type { Terminal } from '../../src/apps/cli/terminal.ts';
import * as langium from '../../src/apps/langium/index.ts';
import type { Recorder } from './record.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const json = (value: unknown): string | undefined => JSON.stringify(value);

export function recordCommands(recorder: Recorder): void {
  // No command runs, so nothing uses the terminal.
  const program = commandLine({} as Terminal, undefined);
  addCompletion(program);
  for (const command of [program, ...program.commands]) {
    const item = recorder.add(command === program ? 'command dsys' : `command dsys ${command.name()}`);
    item.addAll('alias', command.aliases());
    command.registeredArguments.forEach(({ required, variadic, defaultValue, argChoices = [] }, index) => {
      item.add(`argument ${index + 1}`, { required, variadic, default: json(defaultValue) }).addAll('choice', argChoices);
    });
    for (const option of command.createHelp().visibleOptions(command)) {
      const facts = {
        short: option.short,
        takes: option.variadic ? 'values' : option.required ? 'a value' : option.optional ? 'an optional value' : 'no value',
        // Some defaults are applied later, and only the help names them.
        default: json(option.defaultValue) ?? /\(default: [^)\d]*(\d+)/.exec(option.description)?.[1],
        required: option.mandatory,
      };
      item.add(`flag ${option.long}`, facts).addAll('choice', option.argChoices ?? []);
    }
  }
  recorder.addAll('template', Object.keys(templates));
  for (const [name, value] of Object.entries(ExitCode)) recorder.add(`exit code ${name}`, { value });
}

interface Schema {
  readonly type?: string;
  readonly default?: unknown;
  readonly enum?: readonly string[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
}

function recordSchema(owner: Recorder, kind: string, { properties, patternProperties, required = [] }: Schema): void {
  for (const [name, schema] of Object.entries({ ...properties, ...patternProperties })) {
    const item = owner.add(`${kind} ${name}`, { type: schema.type, default: json(schema.default), required: required.includes(name) });
    item.addAll('choice', schema.enum ?? []);
    recordSchema(item, kind, schema);
  }
}

export function recordConfiguration(recorder: Recorder): void {
  recordSchema(recorder.add('dsys.json'), 'key', JSON.parse(read('library/dsys.schema.json')));
  const { inputs, outputs } = parse(read('action.yml')) as Record<string, Record<string, { default?: string; required?: boolean }>>;
  const action = recorder.add('action');
  for (const [name, input] of Object.entries(inputs ?? {}))
    action.add(`input ${name}`, { default: json(input.default), required: input.required });
  action.addAll('output', Object.keys(outputs ?? {}));
  for (const { id, entry, files } of parse(read('.pre-commit-hooks.yaml')) as Record<string, string>[])
    recorder.add(`pre-commit hook ${id}`, { entry, files });
}

export async function recordMcpTools(recorder: Recorder): Promise<void> {
  const [clientEnd, serverEnd] = InMemoryTransport.createLinkedPair();
  const client = new Client({ name: 'test', version: '1.0.0' });
  await agentServer().connect(serverEnd);
  await client.connect(clientEnd);
  const { tools } = await client.listTools();
  await client.close();
  for (const { name, inputSchema } of tools) recordSchema(recorder.add(`MCP tool ${name}`), 'argument', inputSchema as Schema);
}

interface Contributions {
  readonly commands: readonly { readonly command: string }[];
  readonly configuration: Schema;
  readonly debuggers: readonly { readonly type: string; readonly configurationAttributes: { readonly launch: Schema } }[];
  readonly languageModelTools: readonly { readonly name: string; readonly inputSchema: Schema }[];
}

export function recordEditor(recorder: Recorder): void {
  const { commands, configuration, debuggers, languageModelTools }: Contributions = JSON.parse(read('package.json')).contributes;
  const editor = recorder.add('VS Code');
  recordSchema(editor, 'setting', configuration);
  for (const { command } of commands) editor.add(`command ${command}`);
  for (const { type, configurationAttributes } of debuggers)
    recordSchema(editor.add(`debugger ${type}`), 'launch attribute', configurationAttributes.launch);
  for (const { name, inputSchema } of languageModelTools) recordSchema(editor.add(`agent tool ${name}`), 'argument', inputSchema);
}

export function recordApi(recorder: Recorder): void {
  const item = recorder.add('API');
  item.addAll('entry', Object.keys(JSON.parse(read('package.json')).exports));
  item.addAll('function', Object.keys(api).sort());
  item.addAll('export of dsys/langium', Object.keys(langium).sort());
  const source = read('src/apps/api/index.ts') + read('src/output/report/json-report.ts');
  for (const [, name] of source.matchAll(/^export type (\w+)/gm)) item.add(`type ${name}`);
  recordInterfaces(item, source);
}

/** Interfaces don't exist at run time, so their fields are read from the source. */
function recordInterfaces(owner: Recorder, source: string): void {
  for (const [, name = '', body = ''] of source.matchAll(/^export interface (\w+)[^{]*\{\n([\s\S]*?)^\}/gm)) {
    const item = owner.add(`type ${name}`);
    const isInput = name.endsWith('Options');
    for (const [, field, optional] of body.matchAll(/^ {2}readonly (\w+)(\?)?:/gm))
      item.add(`field ${field}`, { required: isInput && !optional });
  }
}
