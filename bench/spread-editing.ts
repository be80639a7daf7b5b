// The time from an edit to all findings, with the estimate of a spread over 10,000 nodes.
import { type Edit, editorSession } from './editor-session.ts';
import { percentile, report } from './report.ts';

const beacon = `import GossipSub from "dsys/broadcast/gossipsub"
system Beacon {
  zone world = internet.ethereum_2025
  node home[8000] across world (uplink: 50Mbps, downlink: 50Mbps)
  node hub[2000] across world (uplink: 1Gbps, downlink: 1Gbps)
  link random(home + hub, degree: 50) with (slow_start: true)
  run GossipSub(d: 8, d_low: 6, d_lazy: 6, heartbeat: 700ms, flood_publish: false, validation: 50ms) on home + hub
  scenario Block (duration: 10s, seeds: 3) {
    at 3s call Publish(payload(128KB)) from home[0] to home[0]
    expect max(time_to_reach(Heard, 95%)) <= 4s
  }
}`;

const edits: Readonly<Record<string, Edit>> = {
  payload: (text, version) => text.replace('128KB', `${128 + version}KB`),
  uplink: (text, version) => text.replace('50Mbps', `${50 + version}Mbps`),
  'number of nodes': (text, version) => text.replace('8000', `${8000 + version}`),
};

for (const [name, edit] of Object.entries(edits)) {
  const { times } = await editorSession('.', [beacon], 15, edit);
  report({ name: `edit of the ${name}, 10,000 nodes, median`, value: percentile(times.flat(), 0.5), unit: 'ms', maxValue: 300 });
}
