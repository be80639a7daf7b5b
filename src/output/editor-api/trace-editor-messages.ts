// The messages between the extension and the page of a trace file.

import type { RunView } from './view-model.ts';

export type ToTracePage =
  /** A large file is sent twice: its beginning, and then all of it. */
  { readonly type: 'run'; readonly run: RunView; readonly hasSource: boolean } | { readonly type: 'unreadable'; readonly reason: string };

export type FromTracePage =
  | { readonly type: 'ready' }
  | { readonly type: 'runSource' }
  | { readonly type: 'picture'; readonly svg: string }
  /** The page can't draw the run. */
  | { readonly type: 'problem'; readonly message: string };
