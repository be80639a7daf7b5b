// An npm registry on this machine that serves the packages in `node_modules`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const modules = fileURLToPath(new URL('../../node_modules', import.meta.url));

export async function startRegistry() {
  const server = createServer((request, response) => {
    const [, name, isArchive] = /^\/([\w-]+)(\.tar)?$/.exec(request.url) ?? [];
    const manifest = path.join(modules, name ?? '', 'package.json');
    if (!name || !existsSync(manifest)) return response.writeHead(404).end();
    if (isArchive) return spawn('tar', ['-c', '-C', modules, name]).stdout.pipe(response);
    const { version, dependencies } = JSON.parse(readFileSync(manifest, 'utf8'));
    const dist = { tarball: `http://${request.headers.host}/${name}.tar` };
    response.setHeader('content-type', 'application/json');
    response.end(
      JSON.stringify({ name, 'dist-tags': { latest: version }, versions: { [version]: { name, version, dependencies, dist } } }),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://127.0.0.1:${server.address().port}/`, stop: () => server.close() };
}
