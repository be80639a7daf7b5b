import { lintFindings } from '../../../src/analysis/checks/lint/index.ts';
import { ignoredAsserts } from '../../../src/analysis/checks/lint/specification-asserts.ts';
import { structuralFindings } from '../../../src/analysis/checks/structure/index.ts';
import { misreadGroups } from '../../../src/analysis/checks/structure/misread-groups.ts';
import { nodesOfZones } from '../../../src/analysis/checks/structure/nodes-of-zones.ts';
import { findUnjudgedGoals } from '../../../src/analysis/checks/structure/unjudged-goals.ts';
import type { Finding } from '../../../src/base/finding.ts';
import type { CheckedFile } from '../../../src/language/frontend/check-file.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';

const uri = 'test:///check.dsys';
const library = nodeLibrary(import.meta.url);

export function checkText(text: string): CheckedFile {
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText(uri, text);
  return workspace.check(uri);
}

/** What language, expansion, structural checks and lint say of a text; requirements are left out. */
export function findingsOf(text: string): Finding[] {
  const file = checkText(text);
  const systems = file.systems.flatMap((code) => {
    const { system, findings } = expand(code);
    return [
      ...findings,
      ...findUnjudgedGoals({ code }),
      ...(system ? [...structuralFindings(system), ...nodesOfZones({ code, system }), ...misreadGroups({ code, system })] : []),
    ];
  });
  const lints = [...file.protocols.flatMap((protocol) => lintFindings(protocol)), ...file.specifications.flatMap(ignoredAsserts)];
  return [...file.findings, ...systems, ...lints];
}
