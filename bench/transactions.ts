// The time that `dsys judge` takes for a Jepsen history of 100,000 transactions by 10 clients, including reading the file. One history
// is valid, so that the order of all writes has to be found, and one has write skew.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { asEdn, simulatedTransactions } from '../test/execution/history/transaction-histories.ts';
import { secondsOf } from './process.ts';
import { report } from './report.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsys-transactions-'));
try {
  for (const [model, type, behavior, verdict, exitCode] of [
    ['list-append', 'list', 'snapshot', 'write skew', 1],
    ['rw-register', 'register', 'atomic', 'valid', 0],
  ] as const) {
    const file = join(folder, `${model}.edn`);
    writeFileSync(file, asEdn(simulatedTransactions({ type, behavior, count: 100_000, clients: 10, keys: 10, seed: 1 }), type));
    const value = secondsOf(['dist/cli/dsys.cjs', 'judge', model, file], [exitCode]);
    report({ name: `judge ${model}, 100,000 transactions, ${verdict}`, value, unit: 's', maxValue: 10 });
  }
} finally {
  rmSync(folder, { recursive: true });
}
