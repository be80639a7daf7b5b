// Ten million seeds in four shards, merged into one campaign file and a report, beside a million. The seeds are copies of a
// few hundred that were run, each with a digest of its own.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CampaignRecord } from '../src/stored/campaign/campaign-record.ts';
import { CampaignWriter, openBlock, readCampaignFile } from '../src/stored/campaign/campaign-store.ts';
import { SeedBlockBuilder } from '../src/stored/campaign/seed-block.ts';
import { report } from './report.ts';

const dsys = fileURLToPath(new URL('../cli/dsys.cjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-merge-'));
const shards = 4;
const ran = 400;

const text = `import Raft from "dsys/consensus/raft"
system Cluster {
  node replica[3]
  node client
  timing partially_synchronous(delay: 50ms, gst: 0s)
  faults Crashes { crash 1 of replica with (recovers: true) }
  run Raft on replica
  workload writes on client { call Submit(command: unique) to any(replica) with (rate: 20/s, timeout: 5s) }
  scenario Chaos under Crashes (duration: 2s) {
    at 0s chaos(rate: 1/s)
    expect count(Committed) >= 0
    expect p90(time_to(Elected)) <= 2s
  }
}`;

/** A shard of a campaign of so many seeds. */
function writeShard(index: number, seeds: number): string {
  const { header, record } = readCampaignFile(join(folder, 'ran.campaign'));
  const [stored] = record.part(null).closed();
  if (!stored) throw new Error('nothing was run');
  const block = openBlock(stored);
  const path = join(folder, `${seeds}-${index}.campaign`);
  const writer = CampaignWriter.create(path, { ...header, runs: seeds, shard: { index, of: shards } });
  const all = new CampaignRecord();
  let builder = new SeedBlockBuilder(block.width);
  let seed = index;
  const into = {
    put: (_1, _2, ...rest) => builder.put(seed, [Math.imul(seed, 0x9e37_79b1) >>> 0, Math.imul(seed, 0x85eb_ca6b) >>> 0], ...rest),
  } as Pick<SeedBlockBuilder, 'put'> as SeedBlockBuilder;
  for (let turn = 0; seed <= seeds; turn += 1) {
    block.copyTo(into, (turn * 7) % block.length);
    seed += shards;
    if (builder.length < 4_096 && seed <= seeds) continue;
    all.part(null).add(builder.build());
    builder = new SeedBlockBuilder(block.width);
    if (turn % 100 === 0) writer.save(all);
  }
  writer.save(all);
  writer.close();
  return path;
}

/** Seconds, and the most memory that the process had, MB. */
async function merge(seeds: number): Promise<{ seconds: number; memoryMb: number }> {
  const paths = Array.from({ length: shards }, (_, at) => writeShard(at + 1, seeds));
  const begun = performance.now();
  const child = spawn(process.execPath, [dsys, 'merge', ...paths, '--out', join(folder, 'all.campaign')], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let said = '';
  child.stdout.on('data', (data) => {
    said += data;
  });
  let memoryMb = 0;
  const looking = setInterval(() => {
    try {
      // Nothing is said of one that has just ended.
      const most = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;
      memoryMb = Math.max(memoryMb, most);
    } catch {
      // It is over.
    }
  }, 100);
  await new Promise((resolve) => child.once('close', resolve));
  clearInterval(looking);
  const seconds = (performance.now() - begun) / 1e3;
  if (!said.includes(`${seeds.toLocaleString('en-US')} seeds (1 to `)) throw new Error(said);
  for (const path of paths) rmSync(path);
  return { seconds, memoryMb };
}

writeFileSync(join(folder, 'cluster.dsys'), text);
const args = [dsys, 'run', 'cluster.dsys', 'Chaos', '--runs', String(ran), '--campaign', 'ran.campaign', '--quiet'];
execFileSync(process.execPath, args, { cwd: folder });
const few = await merge(1_000_000);
const many = await merge(10_000_000);
const name = 'merge ten million seeds';
report({ name, value: many.seconds, unit: 's', reference: { name: 'a million', value: few.seconds }, maxRatio: 12 });
report({ name: `${name}, memory`, value: many.memoryMb, unit: 'MB', reference: { name: 'a million', value: few.memoryMb }, maxValue: 500 });
rmSync(folder, { recursive: true });
