import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { withLineFeeds } from '../../../../base/source.ts';

/* Runs the user's Helm or Kustomize: without a shell, outside the repository, and without the variables that enable plugins or hold credentials. */

export type Rendering = { readonly text: string } | { readonly failure: string; readonly lacksCharts?: true };

const limits = { timeout: 120_000, maxBuffer: 64 * 2 ** 20 };

/** Follows the name of the file that some output was rendered from. */
export const renderedSuffix = ' (rendered)';

export function renderOverlay(folder: string): Rendering {
  return (
    run('kustomize', ['build', folder]) ??
    run('kubectl', ['kustomize', folder]) ?? { failure: 'neither `kustomize` nor `kubectl` is installed' }
  );
}

/** @param flags come before `values`, which is YAML. */
export function renderChart(
  folder: string,
  values: string | undefined,
  name: string = basename(folder),
  flags: readonly string[] = [],
): Rendering {
  if (values === undefined) return { failure: "it can't be read" };
  const release = /[a-z][a-z0-9-]{0,40}[a-z0-9]/.exec(name.toLowerCase())?.[0] ?? 'release';
  // To validate the values, Helm would download the schemas that the chart's schema refers to.
  return (
    run('helm', ['template', release, folder, '--skip-tests', '--skip-schema-validation', ...flags, '--values', '-'], values) ?? {
      failure: "`helm` isn't installed",
    }
  );
}

/** Null if the program isn't installed. Its error messages are never shown, because they can quote Secrets. */
function run(program: string, args: readonly string[], input: string = ''): Rendering | null {
  const empty = mkdtempSync(join(tmpdir(), 'dsys-render-'));
  try {
    const { PATH, HOME, SystemRoot } = process.env;
    const env = {
      PATH,
      HOME,
      SystemRoot,
      HELM_PLUGINS: empty,
      KUSTOMIZE_PLUGIN_HOME: empty,
      KUBECONFIG: join(empty, 'none'),
      KUBERC: 'off',
      GIT_ALLOW_PROTOCOL: 'none',
    };
    const { status, stdout, stderr, error } = spawnSync(program, args, {
      ...limits,
      cwd: empty,
      env,
      input,
      encoding: 'utf8',
      killSignal: 'SIGKILL',
    });
    const code = (error as NodeJS.ErrnoException | undefined)?.code;
    if (code === 'ENOENT') return null;
    if (code === 'ETIMEDOUT' || code === 'ENOBUFS') return { failure: `\`${program}\` took too long, or printed too much` };
    if (status === 0) return { text: withLineFeeds(stdout) };
    if (/missing in charts/.test(stderr))
      return { failure: 'its dependencies are missing; fetch them with `helm dependency build`', lacksCharts: true };
    if (/unknown flag/.test(stderr)) return { failure: `this version of \`${program}\` is too old` };
    return { failure: `\`${program} ${args[0]}\` fails on it; run that to see why` };
  } finally {
    rmSync(empty, { recursive: true, force: true });
  }
}
