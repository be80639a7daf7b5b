import { lintFindings } from '../../../src/analysis/checks/lint/index.ts';
import { ignoredAsserts } from '../../../src/analysis/checks/lint/specification-asserts.ts';
import { structuralFindings } from '../../../src/analysis/checks/structure/index.ts';
import { misreadGroups } from '../../../src/analysis/checks/structure/misread-groups.ts';
import { nodesOfZones } from '../../../src/analysis/checks/structure/nodes-of-zones.ts';
import { Engine } from '../../../src/analysis/engine/index.ts';
import { callerGoal } from '../../../src/analysis/goals/callers/index.ts';
import { CheckFindings } from '../../../src/analysis/scorecard/check-findings.ts';
import { fillSheet } from '../../../src/analysis/scorecard/goal-kind.ts';
import { Scorecard } from '../../../src/analysis/scorecard/scorecard.ts';
import type { Finding } from '../../../src/findings/finding.ts';
import type { CheckedFile } from '../../../src/language/frontend/check-file.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { System } from '../../../src/language/model/system.ts';

const uri = 'test:///check.dsys';
const library = nodeLibrary(import.meta.url);

export function checkText(text: string): CheckedFile {
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText(uri, text);
  return workspace.check(uri);
}

function listUnserved(system: System): Finding[] {
  const { remarks } = fillSheet(new CheckFindings(new Scorecard(new Engine(system), [])), [callerGoal], system);
  return remarks.findings.filter(({ code }) => code === 'DS2103');
}

/** What language, expansion, structural checks and lint say of a text; requirements are left out. */
export function findingsOf(text: string): Finding[] {
  const file = checkText(text);
  const systems = file.systems.flatMap((code) => {
    const { system, findings } = expand(code);
    return [
      ...findings,
      ...(system
        ? [...structuralFindings(system), ...listUnserved(system), ...nodesOfZones({ code, system }), ...misreadGroups({ code, system })]
        : []),
    ];
  });
  const lints = [...file.protocols.flatMap((protocol) => lintFindings(protocol)), ...file.specifications.flatMap(ignoredAsserts)];
  return [...file.findings, ...systems, ...lints];
}
