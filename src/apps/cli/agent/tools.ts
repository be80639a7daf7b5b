import { McpServer } from '@modelcontextprotocol/server';
import * as z from 'zod';
import { toolVersion } from '../../api/installation.ts';
import { templateNamed, templates } from '../templates.ts';
import { lookUp } from './look-up.ts';
import { runCommand } from './run-command.ts';
import { shortReport } from './short-report.ts';

/** The maximum length of a tool's response, in characters. */
const maxAnswerLength = 8_000;

/** Tells clients that no tool changes anything or uses the network, so they need not ask before each call. */
const annotations = { readOnlyHint: true, openWorldHint: false };

const source = {
  path: z.string().optional().describe('a .dsys file or folder'),
  text: z.string().optional().describe('a specification, instead of a file'),
};

interface Source {
  readonly path?: string | undefined;
  readonly text?: string | undefined;
}

/** The MCP server for coding agents. Tools that wrap a dsys command run it in a child process with a time limit. */
export function agentServer(): McpServer {
  const server = new McpServer({ name: 'dsys', version: toolVersion() }, { instructions });
  const answer = (text: string, isError = false) => ({
    content: [{ type: 'text' as const, text: text.length > maxAnswerLength ? `${text.slice(0, maxAnswerLength)}\n(cut off)` : text }],
    isError,
  });
  const run = async (args: readonly string[], { path, text }: Source, signal: AbortSignal, shown: (output: string) => string = String) => {
    if ((path === undefined) === (text === undefined)) return answer('Give either `path` or `text`.', true);
    // A path must never be interpreted as an option or as standard input.
    const file = path === '-' ? './-' : (path ?? '-');
    const { code, output, errors } = await runCommand([...args, '--', file], signal, text);
    return output === '' ? answer(errors || `dsys ended with code ${code}`, true) : answer(shown(output));
  };
  const report = (command: string, given: Source, signal: AbortSignal, more: readonly string[] = []) =>
    run([command, ...more, '--format', 'json'], given, signal, shortReport);
  server.registerTool(
    'check',
    {
      title: 'Check a distributed system',
      description: 'Find out whether a distributed system survives its faults. Fast: use it after each edit.',
      annotations,
      inputSchema: z.object(source),
    },
    (given, { mcpReq }) => report('check', given, mcpReq.signal),
  );
  server.registerTool(
    'repair',
    {
      title: 'Repair a distributed system',
      description: 'Find the smallest changes to placement, counts and settings that meet all goals. Returns a diff, and writes nothing.',
      annotations,
      inputSchema: z.object(source),
    },
    (given, { mcpReq }) => run(['check', '--fix', '--dry-run'], given, mcpReq.signal),
  );
  server.registerTool(
    'analyze',
    {
      title: 'Analyze a distributed system',
      description: 'Show what each failure does to each service, the best fix, and the causes of the yearly downtime.',
      annotations,
      inputSchema: z.object({ ...source, system: z.string().optional().describe('one system of several') }),
    },
    ({ system, ...given }, { mcpReq }) =>
      run(['analyze', '--color', 'never', ...(system === undefined ? [] : [`--system=${system}`])], given, mcpReq.signal),
  );
  server.registerTool(
    'test',
    {
      title: 'Test a distributed system',
      description: 'Check, then simulate all scenarios. A failure comes with the smallest run that shows it.',
      annotations,
      inputSchema: z.object({ ...source, runs: z.number().int().min(1).max(1000).optional().describe('seeds per scenario') }),
    },
    ({ runs, ...given }, { mcpReq }) => report('test', given, mcpReq.signal, runs === undefined ? [] : ['--runs', String(runs)]),
  );
  server.registerTool(
    'explain',
    {
      title: 'Explain a dsys finding',
      description: 'Explain a finding such as DS3004, with an example of the mistake and of its fix.',
      annotations,
      inputSchema: z.object({ code: z.string() }),
    },
    async ({ code }, { mcpReq }) => {
      const { output, errors } = await runCommand(['explain', '--', code], mcpReq.signal);
      return answer(output || errors, output === '');
    },
  );
  server.registerTool(
    'reference',
    {
      title: 'Look up the dsys language',
      description: 'Look up keywords (`outage`, `requires`) and library protocols (`raft`, `kafka`), with examples.',
      annotations,
      inputSchema: z.object({ query: z.string() }),
    },
    ({ query }) => answer(lookUp(query)),
  );
  server.registerTool(
    'example',
    {
      title: 'Show a dsys example',
      description: 'Show a whole specification to start from. Without a name, list them.',
      annotations,
      inputSchema: z.object({ name: z.string().optional() }),
    },
    ({ name }) => {
      const template = name === undefined ? undefined : templateNamed(name);
      return answer(
        template?.text ??
          Object.entries(templates)
            .map(([each, { summary }]) => `${each}: ${summary}`)
            .join('\n'),
      );
    },
  );
  return server;
}

const instructions =
  'A .dsys file describes a system: its nodes, zones and links, the faults it must survive, and the protocols it runs. Write one, then use `check`, `analyze` and `test`.';
