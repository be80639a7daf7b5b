import type { Unread } from '../../findings/unread.ts';

export interface Validator {
  readonly name: string;
  readonly stake: number;
  /** Its operator, provider and so on, by the heading of their column. An empty text means that it is unknown. */
  readonly domains: ReadonlyMap<string, string>;
}

/** The product that validators run, with settings such as `period: 5s`. */
export interface Chain {
  readonly product: string;
  readonly settings: readonly string[];
  readonly hasStakes: boolean;
}

export const cometChain: Chain = { product: 'CometBFT', settings: [], hasStakes: true };

/** The content of one file. */
export interface ValidatorPage {
  readonly validators: readonly Validator[];
  /** Set for a genesis file. */
  readonly chain?: Chain;
  /** The size of the whole set and its block height, if the file states them. */
  readonly total?: number;
  readonly height?: number;
  readonly unread?: readonly Unread[];
}

export const quoted = (text: string): string => JSON.stringify(text.slice(0, 60));

export const isUrl = (text: string): boolean => text.includes('://');
