import { h } from '../../src/apps/panel/shared/dom.ts';
import type { BundledTexts } from '../../src/base/bundled-texts.ts';
import { requests, type ScenariosResult } from '../../src/output/editor-api/messages.ts';
import { readLink, type SharedFile, writeLink } from '../shared/link.ts';
import { addComparisons, type Runnable } from './comparisons.ts';
import { onDraftReplaced, readDraft, saveDraft } from './draft.ts';
import { attempt, element, reasonOf, say } from './page.ts';
import { Problems } from './problems.ts';
import { Project } from './project.ts';
import { Results } from './results.ts';

/** How long the text must stay unchanged before the system view and the URL follow it, in ms. */
const quietMs = 300;

function offerDraft(reason: string): void {
  say(`${reason}If you edit this text, it replaces the draft that is saved in this browser. `);
  element('notice').append(h('a', { href: 'index.html' }, 'Open your draft'));
}

async function filesToOpen(): Promise<SharedFile[]> {
  const example = element('editor').dataset.example ?? '';
  const draft = readDraft();
  if (draft && !location.hash) {
    saveDraft(draft, ['sessionStorage']);
    say('Your draft has been restored from this browser. ');
    element('notice').append(h('a', { href: example }, 'Open the example instead'));
    return draft;
  }
  try {
    const files = await readLink(location.hash || example);
    if (draft && JSON.stringify(draft) !== JSON.stringify(files)) offerDraft('');
    return files;
  } catch (error) {
    (draft ? offerDraft : say)(`Couldn't open the link: ${reasonOf(error)}. `);
    return [['main.dsys', '']];
  }
}

async function start(): Promise<void> {
  const [files, texts] = await Promise.all([filesToOpen(), fetch('texts.json').then((answer): Promise<BundledTexts> => answer.json())]);
  const picker = element<HTMLSelectElement>('scenario');
  let scenarios: readonly Runnable[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;

  const project: Project = new Project(files, texts, {
    onDiagnostics: (params) => void problems.show(params),
    onProgress: (message) => results.showProgress(message),
    onEdit: () => {
      const isSaved = saveDraft(project.files);
      // Until the link has caught up, a reload must open the draft rather than the link's older text.
      if (isSaved && location.hash) history.replaceState(null, '', location.pathname);
      problems.edited();
      results.markOutdated();
      clearTimeout(timer);
      timer = setTimeout(() => {
        say(isSaved ? '' : "This browser can't save a draft. Copy the link to keep your work.");
        void attempt('put the text into the link', updateLink);
        refresh();
      }, quietMs);
    },
  });
  onDraftReplaced(() => say('Another tab has replaced the saved draft. Copy the link before you close this tab, or its text is lost.'));
  const problems = new Problems(project);
  const results = new Results(project, (view) => problems.showCaveats(view));

  async function updateLink(): Promise<void> {
    const { version } = project;
    let address = location.pathname;
    try {
      address += await writeLink(project.files);
    } finally {
      // If the text doesn't fit, the URL must not keep an earlier version that could be shared by mistake.
      if (version === project.version) history.replaceState(null, '', address);
    }
  }

  async function listScenarios(): Promise<void> {
    scenarios = await project.server.request<ScenariosResult>(requests.scenarios, { uri: project.mainUri }).then(addComparisons, () => []);
    const chosen = picker.value;
    const names = scenarios.map(({ system, scenario }) => `${system}.${scenario}`);
    const options = names.map((name) => h('option', { selected: name === chosen }, name));
    picker.replaceChildren(...(options.length > 0 ? options : [h('option', {}, 'No scenarios')]));
    element('run-hint').hidden = options.length > 0;
    picker.disabled = options.length === 0;
    element<HTMLButtonElement>('run').disabled = options.length === 0;
  }

  function refresh(): void {
    void listScenarios();
    void results.updateSystem();
  }

  element('run').addEventListener('click', () => {
    const chosen = scenarios[picker.selectedIndex];
    if (chosen?.compares) void results.compare(chosen.system, chosen.scenario);
    else if (chosen) void results.run({ system: chosen.system, scenario: chosen.scenario });
  });
  element('stop').addEventListener('click', () => {
    if (results.stop()) return;
    project.restart();
    refresh();
  });
  element('share').addEventListener('click', () =>
    attempt('make a link', async () => {
      await updateLink();
      try {
        await navigator.clipboard.writeText(location.href);
        say('The link has been copied. It contains the text, and nothing is stored on a server.');
      } catch {
        say('The link is in the address bar. Copy it from there.');
      }
    }),
  );
  refresh();
}

// A link that is pasted into the address bar changes only the fragment.
window.addEventListener('hashchange', () => location.reload());
void attempt('start the playground', start);
