// The card of a headline's subject shows its harm, and the picture has the faults that the headline names.
import { resultOf } from '../../../src/analysis/services/what-if-answers.ts';
import { diagramOf } from '../../../src/output/diagram/boxes.ts';
import { tellHeadline } from '../../../src/output/diagram/headline-story.ts';
import { addVerdicts, findFailureBeyondMap, headlineFailure, openingFailure, selectionOf } from '../../../src/output/diagram/opening.ts';
import { predictedStory } from '../../../src/output/diagram/predicted-story.ts';
import type { CheckReport } from '../../../src/pipeline/api.ts';
import { mappedOverview } from '../../../src/pipeline/mapped-overview.ts';

export function listContradictions(report: CheckReport): string[] {
  return report.systems.flatMap((checked) => {
    const { overview, map } = mappedOverview(report, checked, { mostDowntimes: 0 });
    const { headline, rows } = overview;
    const { crashed = [], zones = [] } = headlineFailure(overview) ?? {};
    const { faults = [] } = headline.explanation?.trigger ?? {};
    const named = faults.every(({ kind }) => kind === 'crash' || kind === 'outage') ? faults.flatMap(({ names }) => names) : [];
    const drawn = [...crashed, ...zones];
    if (named.some((name) => !drawn.includes(name))) return `${headline.text}, but the picture fails ${drawn}`;
    if (!map || !['breaks', 'at-risk'].includes(headline.verdict)) return [];
    const diagram = diagramOf(map);
    const failure = findFailureBeyondMap(overview, map);
    const selection = selectionOf(map, openingFailure(overview, map));
    const result = addVerdicts(overview, map, selection, resultOf(map, selection));
    const story = failure ? tellHeadline(overview, map, diagram, failure) : predictedStory(overview, map, diagram, selection, result);
    const box = diagram.boxes.find(({ component }) => component === rows.find(({ id }) => id === headline.row)?.component);
    const track = box && story.tracks[box.id];
    return track?.every(({ tone, text }) => tone === 'ok' || !text) ? `${headline.text}, but its card says ${track.at(-1)?.text}` : [];
  });
}
