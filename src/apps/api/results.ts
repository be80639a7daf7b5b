import type { Finding } from '../../findings/finding.ts';
import type { FileReport, Report, ScenarioReport } from '../../output/report/report.ts';
import type { CheckedSystem } from '../../pipeline/api.ts';
import { modelsPerformance, runCaveats, type SummaryOptions } from '../../pipeline/summary.ts';
import { toolVersion } from './installation.ts';

/** Collects the results of an operation into a report. The command line extends it to print them as they arrive. */
export class Results {
  private readonly files: FileReport[] = [];
  private readonly scenarios: ScenarioReport[] = [];
  private ranFile: FileReport | null = null;
  private ranSystems: readonly CheckedSystem[] = [];
  private stopped: Report['stopped'] = 'no';

  constructor(
    protected readonly command: Report['command'],
    private readonly allowsOpen: boolean = command === 'explore',
  ) {}

  /** Whether the output includes what each deployment survives. */
  get showsCards(): boolean {
    return true;
  }

  get hidesHints(): boolean {
    return false;
  }

  /** Whether the command runs scenarios or explorations. */
  get scenarioScope(): SummaryOptions['scenarios'] {
    return this.command === 'check' ? 'skipped' : 'run';
  }

  file(file: FileReport): void {
    this.files.push(file);
  }

  /** Documents list the file of a run even if it has no findings. */
  ran(uri: string, systems: readonly CheckedSystem[]): void {
    this.ranSystems = systems;
    this.ranFile = { uri, findings: [], statements: [], cards: [] };
  }

  /** Adds what the check has found broken in the file of a run, whose findings the caller shows. */
  broken({ uri, findings, statements }: FileReport): void {
    if (findings.length > 0) this.files.push({ uri, findings, statements, cards: [] });
  }

  /** Adds findings from a run to a file that may already have been reported. */
  late(uri: string, findings: readonly Finding[]): void {
    if (findings.length === 0) return;
    const index = this.files.findIndex((file) => file.uri === uri);
    const before = this.files[index];
    if (before) this.files[index] = { ...before, findings: [...before.findings, ...findings] };
    else this.files.push({ uri, findings, statements: [], cards: [] });
  }

  scenario(scenario: ScenarioReport): void {
    const system = this.ranSystems.find(({ code }) => code.name === scenario.result.system);
    const caveats = system ? runCaveats(system, scenario.result.faultModel) : [];
    this.scenarios.push({ ...scenario, caveats, modelsPerformance: system?.system ? modelsPerformance(system.system) : false });
  }

  stop(why: Report['stopped']): void {
    if (this.stopped !== 'cancelled') this.stopped = why === 'no' ? this.stopped : why;
  }

  report(strict = false, unread = 0): Report {
    const { command, files, scenarios, stopped, allowsOpen } = this;
    return { command, version: toolVersion(), files, scenarios, stopped, unread, strict, allowsOpen };
  }

  withRanFile(report: Report): Report {
    const { ranFile } = this;
    if (!ranFile || report.files.some(({ uri }) => uri === ranFile.uri)) return report;
    return { ...report, files: [ranFile, ...report.files] };
  }
}
