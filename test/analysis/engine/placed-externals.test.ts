// An outage can stop a service although it takes down no node, or the same nodes as another outage.
import { expect, test } from 'vitest';
import { check } from './commands.ts';

const networks = {
  'a full mesh': 'node db[3] in eu',
  'nodes behind NAT': 'node db[3] in eu (nat: true)  node relay in eu',
  'hosts on a router': 'node db[3] in eu (forwards: false)  node core in eu (forwards: true)  link db -- core',
};

test.each(Object.entries(networks).flatMap(([name, lines]) => ['Pay', 'us'].map((place) => ({ name, lines, place }))))(
  'the outage of $place stops the users of an external service, with $name',
  ({ lines, place }) => {
    const { errors } = check(`system S {
      zone eu, us
      ${lines}
      external Pay in us
      service Shop { needs any(db), Pay }
      faults Bad { outage 1 of [${place}] }
    }`);
    expect(errors).toMatchObject([{ code: 'DS3901', service: 'Shop', witness: { outages: [place] } }]);
  },
);
