import { createHash } from 'node:crypto';
import { diagramOf } from '../diagram/boxes.ts';
import type { SystemsView } from '../editor-api/system-view.ts';

/** The panel's bundle, which draws the report. */
export interface DrawingCode {
  readonly script: string;
  readonly style: string;
}

/** One self-contained page. Its policy allows only its own script and style sheet, and no request to anywhere. */
export function renderHtml(view: SystemsView, code: DrawingCode): string {
  const script = code.script.replace(/<(?=\/script|!--)/gi, '\\x3c');
  const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  const policy = `default-src 'none'; script-src ${hashOf(script)}; style-src ${hashOf(code.style)}; base-uri 'none'; form-action 'none'`;
  const { summaries = [] } = view;
  const names = [...view.systems.map(({ overview }) => overview.system), ...summaries.map(({ title }) => title)];
  const title = names.length > 3 ? `${names.slice(0, 2).join(', ')} and ${names.length - 2} more` : names.join(', ');
  // Previews of mail programs and code hosts often run no scripts.
  const fallback = view.systems.map(({ overview: { system, headline, others, notChecked, accepted, assumed } }) => {
    const lines = [
      ...[headline, ...others].map(
        ({ text, cause, fix }) => `${text}${cause === null ? '' : `: ${cause}`}${fix === null ? '' : `. Fix: ${fix.title}`}`,
      ),
      ...notChecked.map(({ text }) => `Not checked: ${text}`),
      ...accepted.map(({ text }) => `Accepted: ${text}`),
      ...assumed.map(({ text }) => `Assumed: ${text}`),
    ];
    return `<h1>${escaped(system)}</h1><ul>${lines.map((line) => `<li>${escaped(line)}.</li>`).join('')}</ul>`;
  });
  fallback.push(
    ...summaries.map(({ title, summary }) => `<h1>${escaped(title)}</h1><p>${escaped(`${summary.sentence} ${summary.detail}`)}</p>`),
  );
  return `<!DOCTYPE html>
<html lang="en" class="report">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)}: dsys report</title>
<style>${code.style}</style>
</head>
<body>
<main id="app">${view.notice === undefined ? '' : `<p>${escaped(view.notice)}</p>`}${fallback.join('\n')}<p>The pictures and tables need JavaScript.</p></main>
<script type="application/json" id="report-data">${JSON.stringify(view).replace(/[<\u007f-\uffff]/g, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`)}</script>
<script>${script}</script>
</body>
</html>
`;
}

/** Whether the page needs ELK for this system. */
export function drawsServices({ map, runs = [] }: SystemsView['systems'][number]): boolean {
  const diagrams = [map && diagramOf(map), ...runs.map(({ played }) => played?.playback?.diagram)];
  return diagrams.some((diagram) => diagram?.arrows.length);
}

export function drawsCharts({ systems, summaries = [], comparisons = [] }: SystemsView): boolean {
  const pictures = [...summaries, ...systems.flatMap(({ runs = [] }) => runs)].map(({ summary }) => summary.picture);
  return comparisons.some(({ chart }) => chart) || pictures.some((picture) => picture?.kind === 'sweep' && picture.charts);
}

/** Everything but printable ASCII is written as a number, so that the report is safe to print in a terminal as well. */
function escaped(text: string): string {
  return text.replace(/[&<>"']|[^ -~]/gu, (each) => `&#${each.codePointAt(0)};`);
}
