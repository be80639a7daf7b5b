import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

/** The exports of a module with this text, which may import TypeScript by its path in the repository. */
export async function importSource(contents) {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: fileURLToPath(new URL('..', import.meta.url)) },
    bundle: true,
    format: 'esm',
    external: ['node:*'],
    write: false,
  });
  return import(`data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString('base64')}`);
}
