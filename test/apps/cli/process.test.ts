import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  createReadStream,
  createWriteStream,
  existsSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isSoak, someOf } from '../../support/tries.ts';
import { folderWith, Package } from './dsys.ts';

const manyMistakes = `system Bad {\n  node a[3]\n${Array.from({ length: 1_200 }, (_, k) => `  link a -- nobody_${k}_at_all\n`).join('')}}\n`;
const bank = `import Raft from "dsys/consensus/raft"

system Bank {
  node replica[3]
  node client
  timing partially_synchronous(delay: 20ms, gst: 0s)
  faults TwoDown { crash 2 of replica }
  run Raft on replica
  workload writes on client { call Submit(command: unique) to any(replica) with (rate: 10/s, timeout: 1s) }
  scenario Crash under TwoDown (duration: 3s, seeds: 2) {
    at 1s crash(replica[0])
    expect messages >= 1000000
  }
  scenario Endless (duration: 100000h, seeds: 1000) { expect messages >= 0 }
}
`;

const quiet = (scenarios: number): string => `protocol Quiet { on start { } }
system Quietly {
  node a
  run Quiet on a
${Array.from({ length: scenarios }, (_, k) => `  scenario S${k + 1} (duration: 1s, seeds: 1) { expect messages < 1 }\n`).join('')}}
`;

/** Two rows a microsecond of trace: half a second has more than are kept in memory. */
const clockMs = isSoak ? 510 : 21;
const clock = `protocol Ticks {
  var ticks = 0
  timer tick
  on start { set tick after 1us }
  on timeout tick { ticks += 1  set tick after 1us }
}
system Clock { node a  run Ticks on a  scenario Long (duration: ${clockMs}ms, seeds: 1) { expect messages == 0 } }
`;
/** As many rows in few steps. */
const bells = `protocol Bells {
  event Rung
  timer tick
  on start { set tick after 1ms }
  on timeout tick { for n in 1..40 { emit Rung }  set tick after 20us }
}
system Tower { node a  run Bells on a  scenario Long (duration: 510ms, seeds: 1) { expect messages == 0 } }
`;

const store = `protocol Store {
  quorum Majority = majority(members)
  requires liveness available(Majority)
}
`;
const small = `${store}system Small { node peer[3]  run Store on peer }\n`;
/** Whether so many faults tear every majority apart is a long search. */
const grid = `${store}system Mesh { node peer[100]  link grid(peer, columns: 10)  faults Eight { crash 8 of peer }  run Store on peer }\n`;

let dsys: Package;
let cwd: string;
beforeAll(() => {
  dsys = new Package();
  cwd = folderWith({
    'quiet.dsys': quiet(1),
    // More scenarios than listeners that Node takes for a leak.
    'scenarios.dsys': quiet(12),
    'many.dsys': manyMistakes,
    'bank.dsys': bank,
    'clock.dsys': clock,
    'bells.dsys': bells,
    'good.dsys': 'system Good { node a[3] }\n',
    'bad.dsys': 'system Bad { node a  link a -- b }\n',
    'small.dsys': small,
    'mesh.dsys': grid,
  });
});
afterAll(() => {
  dsys.remove();
  rmSync(cwd, { recursive: true, force: true });
});

describe('pipes', () => {
  it('get all of a large output, however slowly they are read', async () => {
    const direct = await dsys.run(['check', 'many.dsys', '--format', 'json'], { cwd });
    expect(direct.code).toBe(1);
    const findings = JSON.parse(direct.stdout).findings;
    expect(findings.length).toBeGreaterThanOrEqual(1_000);
    expect(findings.length).toBeLessThanOrEqual(1_001);
    const slow = spawn('sh', ['-c', '"$0" "$1" check many.dsys --format json | (sleep 1; cat)', process.execPath, dsys.bundle], { cwd });
    let text = '';
    for await (const chunk of slow.stdout) text += chunk;
    expect(text).toBe(direct.stdout);
  });

  it('may close early: no message, no error', () => {
    const script = '"$0" "$1" check many.dsys 2>&1 | head -c 100';
    const read = execFileSync('sh', ['-c', script, process.execPath, dsys.bundle], { cwd, encoding: 'utf8' });
    expect(read).toMatch(/^error\[/);
    expect(read).toHaveLength(100);
  });
});

/** Each command with something to print, and its exit code. */
const printing: readonly (readonly [command: string, code: number])[] = [
  ['--help', 0],
  ['--version', 0],
  ['init', 0],
  ['check many.dsys', 1],
  ['check good.dsys --format json', 0],
  ['run quiet.dsys S1', 0],
  ['test quiet.dsys --format junit', 0],
  ['analyze small.dsys', 0],
  ['fmt --check many.dsys small.dsys untidy.dsys', 1],
  ['explain DS3004', 0],
  ['completion bash', 0],
  ['complete -- che', 0],
];

describe.skipIf(!existsSync('/dev/full'))('a full disk and a closed pipe are no bugs', () => {
  it.each(someOf(printing, 6))('dsys %s', async (command, code) => {
    writeFileSync(join(cwd, 'untidy.dsys'), 'system  Untidy { }');
    expect((await dsys.runNext(command.split(' '), cwd)).code).toBe(code);
    const shell = (script: string): string =>
      execFileSync('bash', ['-c', script.replaceAll('DSYS', `"$0" "$1" ${command}`), process.execPath, dsys.bundle], {
        cwd,
        encoding: 'utf8',
      });
    const [said = '', ended] = shell('DSYS 2>&1 >/dev/full; echo "exit $?"')
      .trimEnd()
      .split(/\n(?=exit)/);
    expect(said.split('\n').at(-1)).toBe("dsys: can't write the output: no space left on the device");
    expect(said.match(/no space left/g)).toHaveLength(1);
    expect(ended).toBe('exit 2');
    // The reader is gone before anything is written: no word about it, and no stack.
    expect(shell('((DSYS 2>&3; echo "exit $?" >&3) | true) 3>&1 | grep -v "^dsys: "')).toMatch(/^exit [01]\n$/);
  });

  it('a pipe is written to, not replaced by a file', async () => {
    execFileSync('mkfifo', ['pipe'], { cwd });
    expect(await dsys.run(['run', 'quiet.dsys', 'S1', '--campaign', 'pipe'], { cwd })).toMatchObject({
      code: 2,
      stderr: "dsys: can't save a campaign in `pipe`: it isn't a file\n",
    });
    await dsys.run(['run', 'quiet.dsys', 'S1', '--campaign', 's1.campaign'], { cwd });
    const script = 'cat pipe & "$0" "$1" merge s1.campaign --out pipe --quiet; wait';
    expect(execFileSync('sh', ['-c', script, process.execPath, dsys.bundle], { cwd, encoding: 'utf8' })).toContain(
      '"format":"dsys-campaign"',
    );
    expect(statSync(join(cwd, 'pipe')).isFIFO()).toBe(true);
  });
});

describe('standard input', () => {
  it('is waited for, however long the command before takes', () => {
    // That one starts dsys twice before it writes.
    const command = '{ "$0" "$1" --version; "$0" "$1" --version; } | sed "s/.*/ /" | "$0" "$1" check -';
    const { status, stdout, stderr } = spawnSync('sh', ['-c', command, process.execPath, dsys.bundle], { cwd, encoding: 'utf8' });
    expect({ status, stdout, stderr }).toEqual({ status: 0, stdout: '1 file checked: no problems\n', stderr: '' });
  });

  it('is labeled as such in an audit', () => {
    const input = /```dsys etcd.yaml\n(.*?)```/s.exec(readFileSync(new URL('audit.md', import.meta.url), 'utf8'))?.[1];
    const { stdout } = spawnSync(process.execPath, [dsys.bundle, 'audit', '-'], { cwd, encoding: 'utf8', input });
    expect(stdout).toContain('--> standard input:');
    expect(stdout).not.toContain('stdin');
  });

  it('is read as the file that it stands for', () => {
    const input = 'import Two from "./two.dsys"\nsystem S { node a }\n';
    const args = [dsys.bundle, 'check', '-', '--stdin-filename', 'below/one.dsys'];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8', input });
    expect(stdout).toContain('--> below/one.dsys:1:');
    expect(status).toBe(1);
  });
});

describe('fmt', () => {
  const fmt = (input: string, ...args: string[]) =>
    spawnSync(process.execPath, [dsys.bundle, 'fmt', ...args], { cwd, encoding: 'utf8', input });

  it('is a filter for standard input', () => {
    expect(fmt('system  S{}', '-')).toMatchObject({ status: 0, stdout: 'system S { }\n', stderr: '' });
    expect(fmt('system  S{}', '-', '--check', '--stdin-filename', 's.dsys')).toMatchObject({ status: 1, stdout: 's.dsys\n' });
    expect(fmt('system  S{', '-')).toMatchObject({ status: 1, stdout: '' });
  });

  it.each([
    ['UTF-8 with a mark', (text: string) => Buffer.from(`\ufeff${text}`)],
    ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16, big-endian', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])('keeps the encoding %s, and the mode of the file', (_, encode) => {
    const path = join(cwd, 'encoded.dsys');
    writeFileSync(path, encode('const  é=1\r\n'), { mode: 0o640 });
    expect(fmt('', path).status).toBe(0);
    expect(readFileSync(path)).toEqual(encode('const é = 1\r\n'));
    expect(statSync(path).mode & 0o777).toBe(0o640);
  });
});

describe('--watch', () => {
  it('checks again when a file or an import is written or replaced, and ends with Ctrl-C', async () => {
    const folder = folderWith({ 'a.dsys': 'import n from "./parts/n.dsys"\nsystem A { node a[n] }\n', 'parts/n.dsys': 'const n = 2\n' });
    const child = spawn(process.execPath, [dsys.bundle, 'check', 'a.dsys', '--watch'], { cwd: folder });
    const closed = once(child, 'close');
    let stdout = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text;
    });
    const checked = async (): Promise<string> => {
      await waitFor(child.stderr, 'waiting for changes');
      const text = stdout;
      stdout = '';
      return text;
    };
    const clean = 'No guarantee is established for `A`.\n1 file checked: no problems\n';
    expect(await checked()).toBe(clean);
    writeFileSync(join(folder, 'parts/new'), 'const n = "two"\n');
    renameSync(join(folder, 'parts/new'), join(folder, 'parts/n.dsys'));
    expect(await checked()).toContain('error[DS1003]');
    writeFileSync(join(folder, 'a.dsys'), 'system A { node a }\n');
    expect(await checked()).toBe(clean);
    child.kill('SIGINT');
    expect(await closed).toEqual([0, null]);
    rmSync(folder, { recursive: true });
  });

  it("can't watch standard input", async () => {
    expect(await dsys.run(['check', '-', '--watch'])).toMatchObject({ code: 2, stderr: expect.stringContaining('standard input') });
  });
});

/** Resolves once a stream has brought a text. */
function waitFor(stream: Readable, text: string): Promise<void> {
  return new Promise((resolve) => {
    let seen = '';
    const look = (chunk: Buffer): void => {
      seen += chunk;
      if (!seen.includes(text)) return;
      stream.off('data', look);
      resolve();
    };
    stream.on('data', look);
  });
}

describe('completion', () => {
  const words = async (...line: string[]): Promise<string[]> =>
    (await dsys.run(['complete', '--', ...line])).stdout.split('\n').map((each) => each.split('\t')[0] ?? '');

  it('offers commands, options and their values, and leaves files to the shell', async () => {
    expect(await words('che')).toEqual(['check', ':4', '']);
    expect(await words('check', '--for')).toEqual(['--format', ':4', '']);
    expect(await words('check', '--format', 'j')).toEqual(['json', 'junit', ':4', '']);
    expect(await words('check', 'ba')).toEqual([':0', '']);
    const schema = JSON.parse(readFileSync(new URL('../../../library/dsys.schema.json', import.meta.url), 'utf8'));
    expect(await words('check', '--format', '')).toEqual([...schema.properties.format.enum, ':4', '']);
  });

  it.each(['bash', 'zsh', 'fish'])('has a script that %s can read', async (shell) => {
    const { code, stdout } = await dsys.run(['completion', shell]);
    expect(code).toBe(0);
    expect(stdout).toContain('dsys complete');
    writeFileSync(join(cwd, `completion.${shell}`), stdout);
    const { error, status, stderr } = spawnSync(shell, ['-n', `completion.${shell}`], { cwd, encoding: 'utf8' });
    if (!error) expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });
});

describe('colours', () => {
  const isColoured = async (args: readonly string[], env: Record<string, string> = {}): Promise<boolean> =>
    (await dsys.run(['check', 'bad.dsys', '--quiet', ...args], { cwd, env })).stdout.includes('\u001b[');

  it('follow --color, then NO_COLOR, then FORCE_COLOR, then what stdout is', async () => {
    expect(await isColoured([])).toBe(false);
    expect(await isColoured([], { FORCE_COLOR: '1' })).toBe(true);
    expect(await isColoured([], { FORCE_COLOR: '0' })).toBe(false);
    expect(await isColoured([], { FORCE_COLOR: '1', NO_COLOR: '1' })).toBe(false);
    expect(await isColoured(['--color', 'always'], { NO_COLOR: '1' })).toBe(true);
    expect(await isColoured(['--color', 'never'], { FORCE_COLOR: '1' })).toBe(false);
  });

  it('are never in the other formats', async () => {
    expect(await isColoured(['--format', 'junit', '--color', 'always'])).toBe(false);
  });
});

it('many scenarios at once are no reason for a warning of Node', async () => {
  const { code, stderr } = await dsys.run(['test', 'scenarios.dsys'], { cwd });
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
});

describe('formats of a real run', () => {
  it('JSON has the verdicts, the runs, and the command that repeats them', async () => {
    const { code, stdout } = await dsys.run(['run', 'bank.dsys', 'Crash', '--format', 'json'], { cwd });
    expect(code).toBe(1);
    const document = JSON.parse(stdout);
    expect(document).toMatchObject({ format: 'dsys-report', version: 1, command: 'run', stopped: 'no', summary: { scenariosFailed: 1 } });
    const [scenario] = document.scenarios;
    expect(scenario.runs.map((run: { seed: number }) => run.seed)).toEqual([1, 2]);
    const again = JSON.parse((await dsys.run([...scenario.repeat.split(' ').slice(1), '--format', 'json'], { cwd })).stdout);
    expect(again.scenarios[0].shown.digest).toBe(scenario.shown.digest);
  });

  it('SARIF satisfies the schema', async () => {
    const ajv = new Ajv2020({ strict: false });
    addFormats.default(ajv);
    const schema = JSON.parse(readFileSync(new URL('../../output/report/sarif-schema-2.1.0.json', import.meta.url), 'utf8'));
    for (const args of [
      ['check', 'bank.dsys'],
      ['run', 'bank.dsys', 'Crash', '--no-shrink'],
    ]) {
      const { stdout } = await dsys.run([...args, '--format', 'sarif'], { cwd });
      const log = JSON.parse(stdout);
      expect(ajv.validate(schema, log), JSON.stringify(ajv.errors)).toBe(true);
      expect(log.runs[0].results.length).toBeGreaterThan(0);
      for (const rule of log.runs[0].tool.driver.rules) expect(rule.help?.markdown, rule.id).toContain('#');
    }
  });

  it('a trace holds the run that is shown', async () => {
    const { stdout, stderr } = await dsys.run(
      ['run', 'bank.dsys', 'Crash', '--runs', '1', '--seed', '5', '--no-shrink', '--verbose', '--trace', 'trace.jsonl'],
      {
        cwd,
      },
    );
    expect(stderr).toMatch(/^bank.dsys:\d+:\d+: error/);
    const [header, ...more] = readFileSync(join(cwd, 'trace.jsonl'), 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(header).toMatchObject({
      format: 'dsys-trace',
      system: 'Bank',
      scenario: 'Crash',
      seed: 5,
      version: 2,
      file: 'bank.dsys',
    });
    const rows = more.filter(Array.isArray);
    expect(more.at(-1)).toMatchObject({ whole: true, truncated: false, rows: rows.length });
    expect(stdout).toContain(`digest ${header.digest}`);
    const times = rows.map((row) => row[0]);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect(rows.filter((row) => row[1] === 'crash')).toEqual([[1e9, 'crash', 'replica[0]', null, null, null, null]]);
  });
});

describe('the trace of a long run', () => {
  it('is written to its end', async () => {
    const { code } = await dsys.run(['run', 'clock.dsys', '--trace', 'clock.trace', '--quiet'], { cwd });
    expect(code).toBe(0);
    const last = readFileSync(join(cwd, 'clock.trace'), 'utf8').trimEnd().split('\n').at(-1) ?? '';
    expect(JSON.parse(last)).toMatchObject({ whole: true, truncated: false, rows: 2_000 * clockMs + 2 });
    const { stdout, code: exported } = await dsys.run(['export', 'csv-summary', 'clock.trace'], { cwd });
    expect(exported).toBe(0);
    expect(stdout).toContain('Long');
  });

  it.skipIf(process.platform === 'win32')('is cut short by Ctrl-C, and what is there can be read', async () => {
    execFileSync('mkfifo', ['cut'], { cwd });
    let saved: Promise<void> | undefined;
    // Nobody reads on before the signal is sent: whatever the machine's speed, the trace isn't whole by then.
    const started = (kill: (signal: NodeJS.Signals) => void): void => {
      const pipe = createReadStream(join(cwd, 'cut'));
      pipe.once('data', () => kill('SIGINT'));
      saved = pipeline(pipe, createWriteStream(join(cwd, 'cut.trace')));
    };
    const { code, stderr } = await dsys.run(['run', 'bells.dsys', '--trace', 'cut', '--quiet'], { cwd, started });
    await saved;
    expect(stderr).toBe('dsys: stopped while saving the trace of seed 1; `cut` is incomplete\n');
    expect(code).toBe(3);
    const exported = await dsys.run(['export', 'csv-summary', 'cut.trace'], { cwd });
    expect(exported.code).toBe(0);
    expect(exported.stderr).toMatch(/^dsys: `cut.trace` is incomplete; exported the [\d,]+ rows that are intact\n$/);
  });
});

const ring = (nodes: number): string => `system Ring {
  node pop[${nodes}] (forwards: true)
  link ring(pop) with (bandwidth: 1Gbps, latency: 1ms)
  traffic pop -> pop with (rate: 100Gbps)
  faults Two { cut 2 of pop }
}`;

describe('exit codes', () => {
  it('1 when the user stops it after an error, with what there is', async () => {
    const outcome = await dsys.run(['run', 'bank.dsys', 'Endless'], { cwd, stopBehind: 'error[' });
    expect(outcome.code).toBe(1);
    expect(outcome.stdout).toContain('Stopped: the output is incomplete.');
  });

  it.skipIf(process.platform === 'win32')('1 after SIGTERM too, and a campaign is saved and unlocked', async () => {
    const args = ['run', 'bank.dsys', 'Endless', '--campaign', 'ended.campaign'];
    const { code, stderr } = await dsys.run(args, { cwd, stopBehind: 'error[', signal: 'SIGTERM' });
    expect([code, stderr]).toEqual([1, expect.stringContaining('to resume, run the same command again')]);
    expect(existsSync(join(cwd, 'ended.campaign.lock'))).toBe(false);
  });

  it.skipIf(process.platform === 'win32').each(['check', 'check --fix', 'analyze', 'test'])(
    'none if SIGTERM comes in the middle of a long check: %s',
    async (command) => {
      const folder = folderWith({
        'a.dsys': 'system A { node a  faults F { crash 1 of a }  service First { needs atleast(1, a) } }',
        'b.dsys': ring(300),
      });
      const { code } = await dsys.run([...command.split(' '), 'a.dsys', 'b.dsys'], { cwd: folder, stopBehind: 'First', signal: 'SIGTERM' });
      expect([code, readFileSync(join(folder, 'b.dsys'), 'utf8')]).toEqual([null, ring(300)]);
      rmSync(folder, { recursive: true });
    },
  );

  it.skipIf(process.platform === 'win32')('3 when the user stops a long search for links, with the repairs before it', async () => {
    const small = 'system A { node a  faults F { crash 1 of a }  service First { needs atleast(1, a) } }\n';
    const folder = folderWith({ 'a.dsys': small, 'b.dsys': `${small}${ring(60)}` });
    const { code, stdout } = await dsys.run(['check', '--fix', 'a.dsys', 'b.dsys'], { cwd: folder, stopBehind: 'First' });
    expect([code, stdout]).toEqual([3, expect.stringContaining('was interrupted')]);
    expect(readFileSync(join(folder, 'a.dsys'), 'utf8')).toContain('node a[2]');
    expect(readFileSync(join(folder, 'b.dsys'), 'utf8')).toContain(ring(60));
    rmSync(folder, { recursive: true });
  });

  it('3 when the user stops a long analysis, with the cards before it', async () => {
    const outcome = await dsys.run(['analyze', 'small.dsys', 'mesh.dsys', '--verbose', '--effort', '1000000'], {
      cwd,
      stopBehind: 'Small:',
    });
    expect(outcome.code).toBe(3);
    expect(outcome.stdout).toContain('Small: `Store` on `peer`');
    expect(outcome.stdout).not.toContain('Mesh:');
    expect(outcome.stdout).toContain('Stopped: the output is incomplete.');
  });

  it('70 for a bug of ours, with a request to report it and no stack', async () => {
    const worker = join(dsys.folder, 'dist/worker');
    renameSync(worker, `${worker}-away`);
    try {
      const brief = await dsys.run(['run', 'bank.dsys', 'Crash'], { cwd });
      expect(brief.code).toBe(70);
      expect(brief.stderr).toMatch(/this is a bug in dsys \d+\.\d+\.\d+, not in your specification/);
      expect(brief.stderr).toContain('Please report it');
      expect(brief.stderr).not.toMatch(/^ +at /m);
      expect((await dsys.run(['run', 'bank.dsys', 'Crash', '--verbose'], { cwd })).stderr).toMatch(/^ +at /m);
    } finally {
      renameSync(`${worker}-away`, worker);
    }
  });

  it('2 for what cannot be read or is not text', async () => {
    symlinkSync('loop.dsys', join(cwd, 'loop.dsys'));
    const loop = await dsys.run(['check', 'loop.dsys'], { cwd });
    rmSync(join(cwd, 'loop.dsys'));
    expect([loop.code, loop.stderr]).toEqual([2, "dsys: can't read `loop.dsys`: symbolic links form a loop\n"]);
    const binary = await dsys.run(['check', process.execPath], { cwd });
    expect([binary.code, binary.stderr]).toEqual([2, `dsys: can't read \`${process.execPath}\`: it isn't text\n`]);
  });
});

describe('the language server', () => {
  it('answers over stdio', async () => {
    const server = spawn(process.execPath, [dsys.bundle, 'lsp', '--stdio'], { cwd });
    const request = JSON.stringify({
      jsonrpc: '2.0',
      id: 1,
      method: 'initialize',
      params: { processId: null, rootUri: null, capabilities: {} },
    });
    server.stdin.write(`Content-Length: ${request.length}\r\n\r\n${request}`);
    let answer = '';
    for await (const chunk of server.stdout) {
      answer += chunk;
      if (answer.includes('"hoverProvider"')) break;
    }
    server.kill();
    expect(answer).toContain('"id":1');
  });
});

describe('start-up', () => {
  it('says its version without loading the language', async () => {
    const { code, stdout } = await dsys.run(['--version']);
    expect([code, stdout]).toEqual([0, `${JSON.parse(readFileSync(join(dsys.folder, 'package.json'), 'utf8')).version}\n`]);
  });
});
