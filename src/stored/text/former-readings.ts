/* Mistakes that 0.8 passed over. Users should correct them, but stored results belong to the text as that release read it. */
import { withEdits } from '../../findings/edits.ts';
import { parseText } from '../../language/frontend/parser.ts';
import { spanOf } from '../../language/frontend/syntax.ts';
import type { WorkspaceHost } from '../../language/frontend/workspace.ts';
import { runMetrics } from '../../language/model/builtins/metrics.ts';
import { isUpTo08 } from '../campaign/releases.ts';
import { keepFormerMaps } from './former-maps.ts';
import { findAll } from './respellings.ts';

/** The files of `host`, with the meaning that they had for the release `tool`. */
export function keepReading(host: WorkspaceHost, tool: string): WorkspaceHost {
  if (!isUpTo08(tool)) return host;
  return {
    ...host,
    toleratedCodes: ['DS1052', 'DS1053'],
    readText: (uri) => {
      const text = host.readText(uri);
      return typeof text === 'string' && uri.endsWith('.dsys') ? keepFormerMaps(uri, countAllMessages(uri, text)) : text;
    },
  };
}

/** `messages` and `bytes` ignored their arguments. */
function countAllMessages(uri: string, text: string): string {
  const { ast } = parseText(uri, text);
  const calls = [...findAll(ast, 'Expect'), ...findAll(ast, 'Goal')].flatMap((line) => findAll(line, 'NameUse'));
  const ignored = calls.flatMap(({ name, arguments: given }) => (given && Object.hasOwn(runMetrics, name) ? spanOf(given) : []));
  return withEdits(
    text,
    ignored.map((span) => ({ span, text: '' })),
  );
}
