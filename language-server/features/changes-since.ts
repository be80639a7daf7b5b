import { host } from '#host';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { ChangesParams, ChangesResult } from '../../src/output/editor-api/messages.ts';
import { projectChanges } from '../../src/pipeline/diff/projects.ts';
import type { Session } from '../runs/session.ts';

/** The comparison runs on the server's main thread, so a file with more services and deployments is left to `dsys diff`. */
const maxSubjects = 40;

const tones = { worse: 'stops', better: 'ok', neutral: 'unknown' } as const;

/** Compares the text in the editor with an earlier version, under today's settings. */
export function changesSince(session: Session, { uri, earlier }: ChangesParams): ChangesResult {
  const subjects = session.workspace.check(uri).systems.reduce((sum, { runs, services }) => sum + runs.length + services.length, 0);
  if (subjects > maxSubjects) {
    return {
      missing: [],
      changes: [{ system: null, tone: 'unknown', text: 'This file is too large to compare as you type; run `dsys diff HEAD`' }],
    };
  }
  const texts = new Map(earlier.map((file) => [file.uri, file.text ?? undefined]));
  const missing = new Set<string>();
  const readText = (wanted: string): string | undefined => {
    if (!texts.has(wanted)) missing.add(wanted);
    return texts.get(wanted);
  };
  const workspace = new Workspace({ readText, canonicalUri: host.fileUri, library: host.library }, session.workspace);
  workspace.withImports(uri);
  if (missing.size > 0) return { missing: [...missing], changes: [] };
  const files = [{ uri, path: decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1)), settings: { severity: session.severitiesOf(uri) } }];
  const changes = projectChanges({ old: { workspace, files }, now: { workspace: session.workspace, files } }, 1);
  return { missing: [], changes: changes.map(({ system, effect, text }) => ({ system, tone: tones[effect], text })) };
}
