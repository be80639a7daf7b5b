import { createRequire } from 'node:module';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hoverHarms } from '../../../language-server/features/harm-hover.ts';
import { printable } from '../../../src/base/printable.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { renderAnalysisMarkdown } from '../../../src/output/report/analysis-markdown.ts';
import { everything, renderExport } from '../../../src/output/report/exports/export.ts';
import { renderGithub } from '../../../src/output/report/github.ts';
import { renderJunit } from '../../../src/output/report/junit.ts';
import {
  markdownCell,
  markdownCellCode,
  markdownCode,
  markdownFence,
  markdownHtml,
  markdownText,
} from '../../../src/output/report/markdown.ts';
import { renderMarkdown } from '../../../src/output/report/report-markdown.ts';
import { SourceLocator } from '../../../src/output/report/sources.ts';
import { writeShape } from '../../../src/output/report/xml.ts';
import { TraceBuilder } from '../../apps/panel/made-up-run.ts';
import { readJunit, readMarkdown, readMermaid } from '../../support/readers.ts';
import { tries } from '../../support/tries.ts';
import { analysis } from './made-up-analysis.ts';
import { failing, places, report, requirement } from './made-up-report.ts';

/* Text from a specification is displayed as it is written, and never changes the structure of an output. */

const pieces = [
  ...['`', '``', '```', '\\', '|', '\\|', ' ', 'a', '*', '**', '_', '~~', '#', '- ', '+ ', '1. ', '---', '> ', '$', '!', '"', "'", ':'],
  ...['<img src=x.png>', '</summary>', '<!--', '[a](b)', '&amp;', '&#60;', '&', 'https://a.example', 'www.a.example', 'a@b.example'],
];
const userText = fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 7 }).map((parts) => parts.join(''));
const samples = [
  '```<img src=x.png>`',
  '`a``<b>`',
  'a\\|b | c',
  '`\\|`',
  '</summary>\n\n# a',
  '[a](b) https://a.example &amp;',
  'a\n```\n::error::b',
];

const entities: Record<string, string> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'", '&amp;': '&' };
const shown = (html: string) => html.replace(/<[^>]*>/g, '').replace(/&[#\w]+;/g, (entity) => entities[entity] ?? entity);
/** The elements of a page, except for code. */
const structure = (html: string) => [...html.matchAll(/<(\/?\w+)/g)].map(([, name]) => name).filter((name) => !name?.endsWith('code'));

describe('Markdown', () => {
  const cell = (text: string) => `| h | i |\n|---|---|\n| ${text} | z |`;
  it.each([
    ['a paragraph', (text: string) => markdownText(text), false],
    ['a heading', (text: string) => `## ${markdownText(text)}`, false],
    ['a list item', (text: string) => `- ${markdownText(text)}`, false],
    ['bold text', (text: string) => `**${markdownText(text)}**`, false],
    ['a cell', (text: string) => cell(markdownCell(text)), false],
    ['a summary', (text: string) => `<details><summary>${markdownHtml(text)}</summary></details>`, false],
    ['a code span', (text: string) => markdownCode(text), true],
    ['code in a cell', (text: string) => cell(markdownCellCode(text)), true],
    ['a fenced block', (text: string) => markdownFence(text), true],
  ])('displays any text in %s', async (_, render, isCode) => {
    const plain = await readMarkdown(render('TEXT'));
    const displays = async (text: string) => {
      const html = await readMarkdown(render(text));
      expect(structure(html)).toEqual(structure(plain));
      // In a sentence, pairs of backticks mark code.
      const displayed = isCode ? html : html.replace(/<\/?code>/g, '`');
      expect(shown(displayed)).toBe(shown(plain).replace('TEXT', () => (isCode ? text : text.trim())));
    };
    // `printable` deliberately alters what a CI job would take for a command.
    const texts = userText.filter((text) => text.trim() !== '' && printable(text) === text);
    await fc.assert(fc.property(texts, displays), { numRuns: tries(2_000) });
  });

  it('keeps names in backticks as code', async () => {
    expect(await readMarkdown(markdownText('`a[0]` is *late*'))).toBe('<p><code>a[0]</code> is *late*</p>\n');
  });
});

describe.each(samples)('%j', (sample) => {
  const placesWith = (text: string) => new SourceLocator({ ...places.sources, pathOf: () => text, repositoryPathOf: () => text });
  const reportWith = (text: string): typeof report => {
    const findings = [{ ...requirement, message: `\`${text}\` fails`, help: text }];
    const verdicts = failing.verdicts.map((verdict) => ({ ...verdict, text, detail: text }));
    const size = { faults: 1, calls: 1, nodes: 1, duration: 1 };
    const shrunk = [{ failure: text, text, name: 'Small', before: size, after: size }];
    const result = { ...failing, variant: text, verdicts, findings, shrunk };
    return {
      ...report,
      files: report.files.map((file) => ({ ...file, findings })),
      scenarios: [{ result, repeat: text, shrunk: [text] }],
    } as never;
  };
  const sectionWith = (text: string) => ({
    title: text,
    rows: [{ label: text, value: text, notes: [text] }],
    assumptions: [text],
    sources: [text],
  });

  it.each([
    ['a report', (text: string) => renderMarkdown(reportWith(text), placesWith(text))],
    [
      'an analysis',
      (text: string) => {
        const files = analysis.files.map((file) => ({
          ...file,
          cards: file.cards.map((card) => ({ ...card, sections: [sectionWith(text)] })),
        }));
        return renderAnalysisMarkdown({ ...analysis, files } as never, placesWith(text).sources);
      },
    ],
    [
      'a hover',
      (text: string) => {
        const explanation = { subject: { name: 'S' }, outcome: { kind: 'stops' }, trigger: { model: null, faults: [] }, facts: [] };
        const span = { uri: 'file:///a.dsys', start: 0, end: 1 };
        const harm = { explanation, span, help: text, expected: { because: text }, fixes: [{ title: text }], isAccepted: true };
        return hoverHarms({ findings: () => [harm] } as never, span.uri, 0).join('\n\n');
      },
    ],
  ])('leaves the structure of %s alone', async (_, render) => {
    expect(structure(await readMarkdown(render(sample)))).toEqual(structure(await readMarkdown(render('text'))));
  });

  it('is text in JUnit', async () => {
    const xml = renderJunit(reportWith(sample), places);
    expect((await readJunit(xml)).testsuite[0]?.testcase[1]?.name).toContain(sample);
    expect(xml).not.toMatch(/^\s*::/m);
  });

  it('adds no GitHub annotation or property', () => {
    const shape = (text: string) =>
      renderGithub(reportWith(text), placesWith(text))
        .replace(/=[^,:\n]*/g, '')
        .replace(/(?<=title::).*/g, '');
    expect(shape(`${sample},line=1\r`)).toBe(shape('text'));
  });

  it('is text in SVG', () => {
    const { drawPlotFile } = createRequire(import.meta.url)('../../../dist/shared/plot.cjs');
    const svg = (text: string): string => {
      const axis = { label: text, unit: 'number', scale: 'linear' };
      const chart = { x: { ...axis, scale: 'names' }, y: axis, rules: [], points: [{ series: 0, x: text, y: 1, tip: text }] };
      return writeShape(drawPlotFile([{ title: text, notes: [text], series: [{ name: text, color: 0, style: 0 }], charts: [chart] }]));
    };
    expect(structure(svg(sample))).toEqual(structure(svg('text')));
    expect(svg(`${sample}\u001b`)).not.toContain('\u001b');
  });

  it('adds no statement to a Mermaid diagram', async () => {
    const diagram = (text: string) => {
      const trace = new TraceBuilder([text], ['']).add(0, EventKind.violation, { name: 'A', detail: text }).build();
      const header = { system: text, scenario: text, seed: 1, digest: text, end: 1 };
      return [...renderExport('mermaid', { header, trace, whole: true } as never, everything)].join('');
    };
    expect(diagram(sample).split('\n')).toHaveLength(diagram('text').split('\n').length);
    expect((await readMermaid(diagram(`wrap: style:; %%{init}%% ${sample}`))).diagramType).toBe('sequence');
  });
});
