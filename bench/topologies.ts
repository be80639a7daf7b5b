// Goals and descriptions of large networks. Reference: igraph's mean path and diameter, on the same map.
// DSYS_BENCH_TOPOLOGIES names a folder with the public maps; it needs Debian's python3-igraph.
import { join } from 'node:path';
import { cpuTimeOf } from './promela.ts';
import { percentile, report } from './report.ts';

const peak = `process.on('exit', () => console.log('peak', process.resourceUsage().maxRSS))`;
const dsys = `"${process.execPath}" --import "data:text/javascript,${peak}" "${join(import.meta.dirname, '../../dist/cli/dsys.cjs')}"`;

const igraph = `import igraph, sys
rows = [line.split() for line in open(sys.argv[1]) if not line.startswith('#')]
print(igraph.Graph.TupleList(rows).simplify().path_length_hist().mean)`;

const goals: Readonly<Record<string, string>> = {
  'one goal': 'requires stays_connected',
  'three goals': `faults Luck { crash 20% of peer with (chosen: random) }
  requires stays_connected under One
  requires worst_diameter <= 20 under One
  requires connected_share >= 90%`,
};

function writeOverlay(nodes: number, lines: string): string {
  return `system Overlay {
  node peer[${nodes}]
  link random(peer, degree: 8)
  faults One { crash 1 of peer }
  ${lines}
}`;
}

/** Exit code 1 means that a goal is missed. */
function measure(args: string, text: string): { readonly seconds: number; readonly megabytes: number } {
  const runs = [1, 2, 3].map(() => cpuTimeOf(`${dsys} ${args} || [ $? = 1 ]`, 'main.dsys', text));
  const times = runs.map(({ seconds }) => seconds);
  return { seconds: percentile(times, 0.5), megabytes: Number(/peak (\d+)/.exec(runs[0]!.output)?.[1]) / 1024 };
}

for (const nodes of [10_000, 100_000]) {
  for (const [title, lines] of Object.entries(goals)) {
    const { seconds, megabytes } = measure('check main.dsys', writeOverlay(nodes, lines));
    const name = `dsys check, ${title} on ${nodes.toLocaleString('en')} nodes`;
    report({ name, value: seconds, unit: 'CPU-s', maxValue: nodes / 10_000 });
    report({ name: `${name}, memory`, value: megabytes, unit: 'MB', maxValue: 1000 });
  }
}

const folder = process.env.DSYS_BENCH_TOPOLOGIES;
if (folder !== undefined) {
  const map = join(folder, 'p2p-Gnutella04.txt');
  const reference = { name: 'igraph, paths only', value: cpuTimeOf(`/usr/bin/python3 paths.py "${map}"`, 'paths.py', igraph).seconds };
  report({ name: 'dsys analyze, Gnutella', value: measure(`analyze "${map}"`, '').seconds, unit: 'CPU-s', reference, maxRatio: 1 });
}
