import {
  BrowserMessageReader,
  BrowserMessageWriter,
  type Connection,
  createConnection,
  ProposedFeatures,
} from 'vscode-languageserver/browser';
import { bundledLibrary, bundledPages } from '../../src/language/frontend/bundled.ts';
import { isSpecification } from '../../src/language/frontend/library.ts';
import { type FileText, type FileTexts, fileNotifications, type WantedFile } from '../../src/output/editor-api/web-start.ts';
import { setScript } from '../../src/pipeline/workers/threads-web.ts';
import { isDataFile } from '../../src/readers/maps/formats.ts';
import type { Host } from './host.ts';
import { start } from './web-start.ts';

declare const self: ConstructorParameters<typeof BrowserMessageReader>[0];

setScript(start.script);
/** File contents sent by the extension. Null means that the file has been requested or was deleted. */
const texts = new Map<string, FileText[1]>();
let connection: Connection | undefined;

export const host: Host = {
  connect: (options) => {
    connection = createConnection(ProposedFeatures.all, new BrowserMessageReader(self), new BrowserMessageWriter(self), options);
    connection.onNotification(fileNotifications.texts, ({ files }: FileTexts) => {
      for (const [spelled, text] of files) {
        const uri = host.fileUri(spelled);
        // It may have been a folder.
        if (text === null) for (const file of texts.keys()) if (file.startsWith(`${uri}/`)) texts.set(file, null);
        texts.set(uri, text);
      }
    });
    return connection;
  },
  library: bundledLibrary(start.texts),
  libraryFolder: undefined,
  pages: bundledPages(start.texts),
  version: start.texts.version,
  simulation: 'simulation',
  analysis: 'analysis',
  prover: null,

  readProgram: () => Promise.reject(new Error("programs can't run in a browser")),

  versionOfProgram: () => 'absent',

  readText: (uri) => {
    if (!texts.has(uri) && (isSpecification(uri) || isDataFile(uri))) {
      texts.set(uri, null);
      // The reply arrives as a file change.
      void connection?.sendNotification(fileNotifications.wanted, { uri } satisfies WantedFile);
    }
    return texts.get(uri) ?? undefined;
  },

  // The extension reports files as it finds them.
  specificationsBelow: () => undefined,

  filesIn: (folder) =>
    [...texts].flatMap(([uri, text]) => (text !== null && uri.slice(0, uri.lastIndexOf('/') + 1) === folder ? [uri] : [])),

  // Match the spelling that `new URL` produces for a relative import.
  fileUri: (spelled) => {
    const parts = /^([a-z][\w+.-]*:\/\/[^/?#]*)(\/[^?#]*)$/i.exec(spelled);
    if (!parts) return spelled;
    const [, before = '', path = ''] = parts;
    try {
      const plain = decodeURIComponent(path).replace(/[%?#\\]/g, encodeURIComponent);
      return before + new URL(`file://${plain}`).pathname;
    } catch {
      return spelled;
    }
  },
};
