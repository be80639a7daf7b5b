import { spawn } from 'node:child_process';
import { McpServer } from '@modelcontextprotocol/server';
import * as z from 'zod';
import { toolVersion } from '../installation.ts';
import { templates } from '../templates.ts';
import { lookUp } from './look-up.ts';
import { shortReport } from './short-report.ts';

/** Seconds that a tool may take; an agent waits for it. */
const patience = 120;
/** Characters of an answer. */
const longest = 8_000;

interface Ran {
  readonly code: number | null;
  readonly output: string;
  readonly errors: string;
}

const source = {
  path: z.string().optional().describe('a .dsys file or folder'),
  text: z.string().optional().describe('a specification, instead of a file'),
};

/** What coding agents can ask. Each tool runs the command of its name in a process of its own, with its limits. */
export function agentServer(): McpServer {
  const server = new McpServer({ name: 'dsys', version: toolVersion() }, { instructions });
  const answer = (text: string, isError = false) => ({
    content: [{ type: 'text' as const, text: text.length > longest ? `${text.slice(0, longest)}\n(cut off)` : text }],
    isError,
  });
  const report = async (
    command: string,
    { path, text }: { path?: string | undefined; text?: string | undefined },
    more: readonly string[] = [],
  ) => {
    if ((path === undefined) === (text === undefined)) return answer('Give either `path` or `text`.', true);
    // A path is never an option, nor standard input.
    const file = path === '-' ? './-' : (path ?? '-');
    const { code, output, errors } = await dsys([command, ...more, '--format', 'json', '--', file], text);
    return output === '' ? answer(errors || `dsys ended with code ${code}`, true) : answer(shortReport(output));
  };
  server.registerTool(
    'check',
    {
      title: 'Check a distributed system',
      description: 'Find out whether a distributed system survives its faults. Fast: use it after each edit.',
      inputSchema: z.object(source),
    },
    (given) => report('check', given),
  );
  server.registerTool(
    'test',
    {
      title: 'Test a distributed system',
      description: 'Check, then simulate all scenarios. A failure comes with the smallest run that shows it.',
      inputSchema: z.object({ ...source, runs: z.number().int().min(1).max(1000).optional().describe('seeds per scenario') }),
    },
    ({ runs, ...given }) => report('test', given, runs === undefined ? [] : ['--runs', String(runs)]),
  );
  server.registerTool(
    'explain',
    {
      title: 'Explain a finding of dsys',
      description: 'Explain a finding such as DS3004, with an example of the mistake and of its fix.',
      inputSchema: z.object({ code: z.string() }),
    },
    async ({ code }) => {
      const { output, errors } = await dsys(['explain', '--', code]);
      return answer(output || errors, output === '');
    },
  );
  server.registerTool(
    'reference',
    {
      title: 'Look up the language of dsys',
      description: 'Look up words of the language (`outage`, `requires`) and protocols of the library (`raft`, `kafka`), with examples.',
      inputSchema: z.object({ query: z.string() }),
    },
    ({ query }) => answer(lookUp(query)),
  );
  server.registerTool(
    'example',
    {
      title: 'Show an example for dsys',
      description: 'Show a whole specification to start from. Without a name, list them.',
      inputSchema: z.object({ name: z.string().optional() }),
    },
    ({ name }) => {
      const template = name === undefined ? undefined : templates[name];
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
  'A .dsys file describes a system: its nodes, zones and links, the faults it must survive, and the protocols it runs. Write one, then use `check` and `test`.';

/** The command itself, as a user would run it. */
function dsys(args: readonly string[], input?: string): Promise<Ran> {
  const child = spawn(process.execPath, [process.argv[1] as string, ...args], { timeout: patience * 1_000, stdio: 'pipe' });
  let output = '';
  let errors = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors += text;
  });
  // It may end before it has read all.
  child.stdin.on('error', () => undefined);
  child.stdin.end(input ?? '');
  return new Promise((done, fail) => {
    child.on('error', fail);
    child.on('close', (code, signal) => {
      done({ code, output: signal ? '' : output, errors: signal ? `stopped after ${patience} s; ask for fewer runs` : errors });
    });
  });
}
