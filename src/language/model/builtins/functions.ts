import type { WordEntry } from './word.ts';

/** A built-in function. */
export interface FunctionEntry extends WordEntry {
  /**
   * `handlers`: only handlers and the functions that they call may use it. `runs`: it can only be evaluated at run
   * time. If absent, the function may be used everywhere, including constants.
   */
  readonly where?: 'handlers' | 'runs';
  /** Set if a custom rule (`src/language/frontend/elaborate/function-rules.ts`) checks the arguments instead of the signature. */
  readonly special?: true;
}

/** Functions that make random choices. */
export const drawFunctions = {
  random: {
    signature: 'random(range: Range<T>): T',
    summary: 'Draws a value from a range, each equally likely, or from a distribution.',
    example: 'random(1..6) in 1..6',
    where: 'handlers',
    special: true,
  },
  choose: {
    signature: 'choose(collection: Collection<T>, count?: Int, by_weight?: Bool): T',
    summary:
      'Draws one element. With `count`, it draws a set of up to that many. `by_weight: true` draws nodes in proportion to their `stake` or `weight`, and those without any only if no other is left.',
    example: 'choose([3, 5]) in [3, 5]',
    where: 'handlers',
    special: true,
  },
  shuffle: {
    signature: 'shuffle(collection: Collection<T>): List<T>',
    summary: 'Returns the elements as a list in random order.',
    example: 'shuffle({1, 2, 3}).size == 3',
    where: 'handlers',
    special: true,
  },
} as const satisfies Readonly<Record<string, FunctionEntry>>;

/** Numeric functions. `src/language/model/evaluate/numbers.ts` implements them for both constants and compiled code. */
export const numberFunctions = {
  abs: {
    signature: 'abs(x: Number): Number',
    summary: 'The absolute value.',
    example: 'abs(3ms - 5ms) == 2ms',
  },
  ceil: { signature: 'ceil(x: Real): Int', summary: 'Rounds up to a whole number.', example: 'ceil(2.1) == 3' },
  floor: { signature: 'floor(x: Real): Int', summary: 'Rounds down to a whole number.', example: 'floor(2.9) == 2' },
  round: { signature: 'round(x: Real): Int', summary: 'Rounds to the nearest whole number; halves go up.', example: 'round(2.5) == 3' },
  sqrt: { signature: 'sqrt(x: Real): Real', summary: 'The square root.', example: 'sqrt(9) == 3' },
  exp: { signature: 'exp(x: Real): Real', summary: 'e to the power of `x`.', example: 'exp(0) == 1' },
  log: { signature: 'log(x: Real): Real', summary: 'The natural logarithm.', example: 'log(1) == 0' },
  log2: { signature: 'log2(x: Real): Real', summary: 'The logarithm to base 2.', example: 'log2(8) == 3' },
  log10: { signature: 'log10(x: Real): Real', summary: 'The logarithm to base 10.', example: 'log10(1000) == 3' },
  normal_tail: {
    signature: 'normal_tail(x: Number, mean: Number, sd: Number): Real',
    unit: 'ratio',
    summary:
      'The probability that a normal distribution gives more than `x`. It is never 0, so `-log10(normal_tail(…))` works as the φ of an accrual failure detector.',
    example: 'normal_tail(20ms, mean: 20ms, sd: 3ms) == 0.5',
    special: true,
  },
  xor: {
    signature: 'xor(a: Int, b: Int): Int',
    summary: 'The bitwise exclusive OR of two Ints of 0 or more. Kademlia uses it as a distance.',
    example: 'xor(6, 3) == 5',
  },
  bit_and: { signature: 'bit_and(a: Int, b: Int): Int', summary: 'The bitwise AND of two Ints.', example: 'bit_and(6, 3) == 2' },
  bit_or: { signature: 'bit_or(a: Int, b: Int): Int', summary: 'The bitwise OR of two Ints.', example: 'bit_or(6, 3) == 7' },
  bit_length: {
    signature: 'bit_length(x: Int): Int',
    summary: 'How many binary digits an Int of 0 or more has. For 0 it is 0.',
    example: 'bit_length(5) == 3',
  },
} as const satisfies Readonly<Record<string, FunctionEntry>>;

export const valueFunctions = {
  min: {
    signature: 'min(a: Ordered, b: Ordered…): Ordered',
    summary: 'The smallest of two or more values.',
    example: 'min(3, 1, 2) == 1',
    special: true,
  },
  max: {
    signature: 'max(a: Ordered, b: Ordered…): Ordered',
    summary: 'The largest of two or more values.',
    example: 'max(20ms, 1s) == 1s',
    special: true,
  },
  hash: {
    signature: 'hash(value: T): Int',
    summary:
      'A hash of the value, from 0 to 2^53 − 1. Equal values have the same hash in every run, and the low bits are as evenly distributed as the high bits.',
    example: 'hash("user 1") mod 16 < 16',
    where: 'runs',
  },
  text: {
    signature: 'text(value: T): String',
    summary: 'The value as text.',
    example: '"session " + text(7) == "session 7"',
    special: true,
  },
  sign: {
    signature: 'sign(value: T): Signed<T>',
    summary: "Adds this node's signature to a value, in a handler. No other node can forge it.",
    example: 'sign(7).signer == self',
    where: 'handlers',
  },
  scheme: {
    signature: 'scheme(size: Size, sign: Duration, verify: Duration, each: Duration, aggregates: Bool): Scheme',
    summary:
      'A scheme for the `signatures` of nodes, with its times on one core. `each` is for each further signature of a certificate, which has only one if the scheme `aggregates`.',
    example: 'scheme(size: 64B, sign: 16us, verify: 46us, each: 23us, aggregates: false) == ed25519',
    special: true,
  },
  payload: {
    signature: 'payload(size: Size, cpu?: Duration): String',
    summary:
      'A new, unique value that counts as this size in every message that carries it, and costs each receiver `cpu`. It can also be used as a Data.',
    example: 'payload(1KB) != payload(1KB)',
    where: 'handlers',
  },
  size_of: {
    signature: 'size_of(value: T): Size',
    summary: 'The bytes that the value takes in a message, including the payloads in it.',
    example: 'size_of([1, 2]) == 16B',
    where: 'runs',
  },
  weight: {
    signature: 'weight(nodes: Set<Node>): Real',
    summary: 'Adds up the weights (or stakes) of the nodes. A node without a weight counts as 1.',
    example: 'weight(members) == n',
    special: true,
  },
  spread: {
    signature: 'spread(nodes: Collection<Node>, count: Int, from?: Int): List<Node>',
    summary:
      'Picks up to `count` nodes for replicas, in as many different zones as possible. It cycles through the nodes from index `from` (default: 0), and breaks ties by taking the first node.',
    example: 'spread(members, 2, from: 1).size == 2',
    special: true,
  },
  hubs: {
    signature: 'hubs(nodes: Set<Node>, amount: Real): Set<Node>',
    summary:
      'The nodes with the most neighbors before any fault. `amount` is a count, or a share such as `5%`. Of equal nodes, the first ones count.',
    example: 'hubs(members, 2).size == 2',
    special: true,
  },
  dialable: {
    signature: 'dialable(nodes: Set<Node>): Set<Node>',
    summary: 'The nodes that accept inbound connections: those without `nat: true`.',
    example: 'dialable(members) == members',
    special: true,
  },
  by_zone: {
    signature: 'by_zone(nodes: Set<Node>): List<Set<Node>>',
    summary:
      'Groups the nodes by failure domain, using the outermost zones that separate them. A node outside of these zones is a group of its own.',
    example: 'by_zone(members).all(zone => zone.size >= 1)',
    special: true,
  },
} as const satisfies Readonly<Record<string, FunctionEntry>>;

/** Functions that build a quorum system from nodes or from a list of quorum systems. */
export const quorumFunctions = {
  majority: {
    signature: 'majority(nodes: Set<Node>): Quorum',
    summary: 'More than half of the nodes.',
    example: 'majority(members).met(members)',
    special: true,
  },
  atleast: {
    signature: 'atleast(count: Int, nodes: Set<Node>): Quorum',
    summary: 'At least `count` of the nodes, or of the quorum systems in a list. A percentage is a share of them, rounded up.',
    example: 'atleast(2, members).met(members)',
    special: true,
  },
  weighted: {
    signature: 'weighted(nodes: Set<Node>, threshold: Real): Quorum',
    summary: 'Nodes whose weights add up to at least the threshold. A percentage is a share of their total weight.',
    example: 'weighted(members, threshold: 2.5).met(members)',
    special: true,
  },
  grid: {
    signature: 'grid(nodes: Set<Node>, rows: Int, columns: Int): Quorum',
    summary: 'One full row and one node of every row, with the nodes laid out row by row (Cheung, Ammar & Ahamad 1992).',
    example: 'grid(members, rows: 2, columns: 2).met(members)',
    special: true,
  },
} as const satisfies Readonly<Record<string, FunctionEntry>>;

export const distributionFunctions = {
  uniform: {
    signature: 'uniform(min: Number, max: Number): Distribution<Number>',
    summary: 'Every value from `min` to `max` is equally likely.',
    example: 'latency: uniform(5ms, 10ms)',
    special: true,
  },
  normal: {
    signature: 'normal(mean: Number, sd: Number): Distribution<Number>',
    summary: 'The normal (Gaussian) distribution. Latencies and other durations below 0 count as 0.',
    example: 'latency: normal(10ms, sd: 2ms)',
    special: true,
  },
  lognormal: {
    signature: 'lognormal(median: Number, sigma: Real): Distribution<Number>',
    summary: 'A right-skewed distribution, which is typical of wide-area latencies.',
    example: 'latency: lognormal(median: 40ms, sigma: 0.3)',
    special: true,
  },
  exponential: {
    signature: 'exponential(mean: Number): Distribution<Number>',
    summary: 'The exponential distribution, which models the time between independent events.',
    example: 'latency: exponential(5ms)',
    special: true,
  },
  pareto: {
    signature: 'pareto(scale: Number, shape: Real): Distribution<Number>',
    summary: 'A heavy-tailed distribution, in which a few values are very large.',
    example: 'latency: pareto(2ms, shape: 1.5)',
    special: true,
  },
  empirical: {
    signature: 'empirical(values: List<Number>): Distribution<Number>',
    summary: 'One of the listed values, each equally likely. Use it for measurements.',
    example: 'latency: empirical([9ms, 10ms, 14ms])',
    special: true,
  },
} as const satisfies Readonly<Record<string, FunctionEntry>>;

/** All built-in functions. */
export const functions = {
  ...drawFunctions,
  ...numberFunctions,
  ...valueFunctions,
  ...quorumFunctions,
  ...distributionFunctions,
} as const;

export type FunctionName = keyof typeof functions;
export type NumberFunction = keyof typeof numberFunctions;
export type DistributionFunction = keyof typeof distributionFunctions;

/** The names of the functions whose entry matches `Property`. */
type FunctionsWith<Property> = { [Name in FunctionName]: (typeof functions)[Name] extends Property ? Name : never }[FunctionName];
/** Functions that can only be evaluated at run time. */
export type RunFunction = FunctionsWith<{ readonly where: string }>;
export type SpecialFunction = FunctionsWith<{ readonly special: true }>;

export function isNumberFunction(name: string): name is NumberFunction {
  return Object.hasOwn(numberFunctions, name);
}

export function isRunFunction(name: FunctionName): name is RunFunction {
  return 'where' in functions[name];
}

export function isSpecial(name: string): name is SpecialFunction {
  return Object.hasOwn(functions, name) && 'special' in functions[name as FunctionName];
}
