import { expect, test } from 'vitest';
import { contentOf } from '../../../src/stored/campaign/campaign-file.ts';
import { hasSameMeaning } from '../../../src/stored/same-code.ts';
import { checkedFile } from '../../support/library.ts';

const calls = 'workload w { call Use with (rate: 1/s) }  service Use { needs serving(it) }';
const compile = (head: string, rest = calls) =>
  checkedFile('serves.dsys', `${head}\nsystem S { node a[3] (capacity: 9/s)  run Etcd as it on a  ${rest} }`).systems[0]!.code;
const declare = (parts: string) => `protocol Etcd { ${parts && `serves on ${parts} of members`} }`;

test.each(['any', '2', ''])('a campaign with requests notices that `serves on 1` became "%s"', (parts) => {
  const [before, after] = [compile(declare('1')), compile(declare(parts))];
  expect([hasSameMeaning(before, after), hasSameMeaning(after, before)]).toEqual([false, false]);
  expect(contentOf(after)).toBe(contentOf(before));
  expect(hasSameMeaning(after, compile(`// Moved.\n${declare(parts)}`))).toBe(true);
  expect(hasSameMeaning(compile(declare('1'), ''), compile(declare(parts), ''))).toBe(true);
});

test("a campaign can predate the library's line", () => {
  const today = compile('import Etcd from "dsys/products"');
  expect(hasSameMeaning({ ...today, protocols: today.protocols.map(({ serves: _, ...rest }) => rest) }, today)).toBe(true);
});
