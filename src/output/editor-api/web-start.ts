import type { BundledTexts } from '../../base/bundled-texts.ts';

/**
 * The first message from the extension to the language server's worker in a browser. The server can't read files there,
 * so the extension then sends them in notifications.
 */
export interface WebStart {
  /** The URL of the server's own script, for the workers that it starts. */
  readonly script: string;
  readonly texts: BundledTexts;
}

/** A file with its text, or with the reason why it can't be decoded. Null if the file no longer exists. */
export type FileText = readonly [uri: string, text: string | { readonly error: string } | null];

export interface FileTexts {
  readonly files: readonly FileText[];
}

export interface WantedFile {
  readonly uri: string;
}

export const fileNotifications = {
  /** Sent to the server with `FileTexts`: the current contents of some files. */
  texts: 'dsys/texts',
  /** Sent to the extension with `WantedFile`: the server needs an imported file that it hasn't received. */
  wanted: 'dsys/wanted',
} as const;
