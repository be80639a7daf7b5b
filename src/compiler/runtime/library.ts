/** The runtime library. Each entry is bound to a constant at the top of the generated source, which refers to it by name. */

import { realPower, wholePower } from '../../language/model/arithmetic.ts';
import { computeNumber, makeDistribution, makeEmpirical, makeScheme } from '../../language/model/evaluate/numbers.ts';
import { textBytes } from '../../language/model/network/message-size.ts';
import * as arithmetic from './arithmetic.ts';
import * as chance from './chance.ts';
import * as data from './data.ts';
import * as failure from './failure.ts';
import * as hash from './hash.ts';
import * as intMap from './int-map.ts';
import * as list from './list.ts';
import * as maps from './maps.ts';
import * as nodes from './node-set.ts';
import * as observedMembers from './observed-members.ts';
import * as placement from './placement.ts';
import * as quorums from './quorums.ts';
import * as sequences from './sequences.ts';
import * as sets from './sets.ts';
import * as sizes from './sizes.ts';
import * as syncedList from './synced-list.ts';
import * as values from './values.ts';

const prefixed = (prefix: string, functions: Readonly<Record<string, unknown>>): Record<string, unknown> =>
  Object.fromEntries(Object.entries(functions).map(([name, value]) => [`${prefix}_${name}`, value]));

export const library: Readonly<Record<string, unknown>> = {
  ...observedMembers,
  ...arithmetic,
  ...chance,
  ...data,
  ...failure,
  ...hash,
  ...intMap,
  ...list,
  makeEmpirical,
  makeScheme,
  ...maps,
  ...nodes,
  ...prefixed('number', computeNumber),
  ...prefixed('distribution', makeDistribution),
  ...placement,
  ...quorums,
  realPower,
  ...sequences,
  ...sets,
  ...sizes,
  ...syncedList,
  textBytes,
  ...values,
  wholePower,
};
