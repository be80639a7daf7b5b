import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

export const reported = fileURLToPath(new URL('reported/repositories', import.meta.url));
const cli = fileURLToPath(new URL('../../../dist/cli/dsys.cjs', import.meta.url));

/** A temporary folder with these files. */
export function repository(files: Record<string, string>): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsys-repository-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  }
  return folder;
}

export function dsys(cwd: string, command: string, env: object = {}): Promise<{ code: unknown; text: string }> {
  return new Promise((done) =>
    execFile(process.execPath, [cli, ...command.split(' ')], { cwd, env: { ...process.env, ...env } }, (error, out, err) =>
      done({ code: error?.code ?? 0, text: out + err }),
    ),
  );
}
