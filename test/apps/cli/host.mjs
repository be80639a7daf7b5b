/*
 * Runs one command after another in this process, each from the bundle as it is shipped: Node and the parts that commands share
 * are loaded once. Gets `{ args, cwd }` and answers with the exit code and the output. Each command simulates in one thread:
 * the others take longer to start than to run the few seeds here, and change nothing in what is printed.
 */
import os from 'node:os';
import { pathToFileURL } from 'node:url';
import v8 from 'node:v8';

os.availableParallelism = () => 1;
// This process keeps the flags that it has inherited from Vitest, which suit short runs.
v8.setFlagsFromString = () => {};

const [node, , bundle] = process.argv;
let commands = 0;

process.on('message', async ({ args, cwd }) => {
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr']) {
    process[name].removeAllListeners('error');
    process[name].write = (chunk) => {
      output[name] += chunk;
      return true;
    };
  }
  process.chdir(cwd);
  process.argv = [node, bundle, ...args];
  commands += 1;
  await import(`${pathToFileURL(bundle).href}?${commands}`);
  process.send({ code: process.exitCode, ...output });
});
