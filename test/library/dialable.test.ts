/* A member of `PeerDiscovery` chooses among the members that can be dialed. */
import { expect, test } from 'vitest';
import { problemsOf } from '../support/scenario-problems.ts';
import { verdictOf } from './verdict.ts';

function network(groups: string, more = '') {
  return verdictOf(`
    import PeerDiscovery, SybilPeers from "dsys/dht/discovery"
    system Open {
      ${groups}
      node sybil[12] (forwards: false)
      timing synchronous(delay: 100ms)
      faults Sybils { byzantine 100% of sybil  ${more} }
      run PeerDiscovery(target: 7, slots: 200, renew: 1min) on open + home + sybil
      scenario Attack under Sybils (duration: 20min) { at 0s byzantine(sybil, SybilPeers) }
    }`);
}

const behindNat = 'node open[4] (forwards: false)  node home[80] (nat: true)';
const mostlyOpen = 'node open[84] (forwards: false)  node home[80] (nat: true)';

test.each([
  behindNat,
  // A relay carries messages, but lets nobody dial a member behind NAT.
  'node open[4] (forwards: true)  node home[80] (nat: true)',
])('Sybils eclipse members if few others can be dialed: %s', (groups) => {
  const { errors, report } = network(groups);
  expect(errors.map(({ outcome }) => outcome)).toContain('split_brain');
  expect(problemsOf(report.systems[0]!.code, 'Attack', 1)).not.toEqual([]);
});

test.each(['node open[4] (forwards: false)  node home[80]', mostlyOpen])('they are too few among %s', (groups) => {
  expect(network(groups).errors).toEqual([]);
});

test('only the failures of members that can be dialed leave fewer to choose from', () => {
  expect(network(mostlyOpen, 'crash 40 of home').errors).toEqual([]);
  expect(network(mostlyOpen, 'crash 40 of open \\ open[0..2]').errors.map(({ outcome }) => outcome)).toContain('split_brain');
});
