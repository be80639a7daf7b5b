import { Argument, Command, Option } from 'commander';
import { type ExportFormat, exportFormats, type GraphFormat } from '../../output/report/exports/formats.ts';
import { thorough } from '../../pipeline/api.ts';
import { UsageError } from '../api/exit-code.ts';
import { toolVersion } from '../api/installation.ts';
import { afterHelp, commandsByTask, helpStyle, introduction, maxHelpWidth, showHelpAfterError } from './help.ts';
import { formatAndFile, fraction, integer, positive, rate, readShares, shard, svgFile, time, twoNames } from './option-values.ts';
import {
  type AnalyzeOptions,
  type CommonOptions,
  commentHosts,
  type DesignOptions,
  type DiffOptions,
  diffDocumentFormats,
  documentFormats,
  type ExportOptions,
  type FixOptions,
  type FmtOptions,
  type ImportOptions,
  type InitOptions,
  type MergeOptions,
  type PlanOptions,
  type RunOptions,
  type TestOptions,
  type Watched,
  type WorkerOptions,
} from './options.ts';
import { collect, coloured, fromInput, memoryHelp, reported, seeded, settable, shrinking, watched, withStrict } from './shared-options.ts';
import { templates } from './templates.ts';
import type { Terminal } from './terminal.ts';
import type { Commands } from './tool.ts';
import { tools } from './tools.ts';

const columnsHelp = 'the columns of a map with the ends of its links, by heading or by number from 1';

/*
 * Declares the commands and options of the command line. Each action imports its implementation from `commands/` only
 * when it runs, which keeps startup fast.
 */

const exportChoice = formatAndFile(exportFormats, 'chrome=run.json');

const inputs = 'files, folders, patterns, or - for standard input';
const specifications = `${inputs} (default: \`paths\` in dsys.json)`;
const plotHelp: string = 'plot the figures of scenarios with `vary` or `measure`, as SVG';
const projectFiles = `${inputs} (default: \`paths\` in dsys.json, or else .)`;

/** Builds the argument parser. If `named` is a known command, only that command is registered. */
export function commandLine(terminal: Terminal, named: string | undefined): Command {
  const program = new Command('dsys')
    .usage('<command> [options]')
    .description(introduction)
    .version(toolVersion(), '-V, --version', 'show the version')
    .helpOption('-h, --help', 'show this help')
    .configureHelp(helpStyle)
    .configureOutput({
      getOutHelpWidth: () => Math.min(terminal.width ?? maxHelpWidth, maxHelpWidth),
      writeOut: (text) => terminal.print(text),
      writeErr: (text) => terminal.complain(text),
      outputError: (text, write) => write(text.replace(/^error: /, 'dsys: ')),
    })
    .exitOverride();
  const commands: Commands = Object.assign({}, ownCommands, ...tools.map((tool) => tool.commands));
  const isNamed = named !== undefined && Object.hasOwn(commands, named);
  for (const [task, names] of Object.entries(commandsByTask)) {
    program.commandsGroup(task);
    for (const name of names) if (!isNamed || name === named) commands[name]?.(program.command(name), terminal);
  }
  program.helpCommand('help [command]', 'show help for a command');
  program.hook('preAction', async (_, command) =>
    (await import('./protected-files.ts')).refuseOverwriting(command.name(), command.args, command.opts()),
  );
  program.addHelpText('after', afterHelp);
  program.showHelpAfterError('(for help: dsys --help)');
  program.commands.forEach(showHelpAfterError);
  return program;
}

/** Each entry registers a command's arguments, options and action. They are listed in the order of the help. */
const ownCommands: Commands = {
  init(command, terminal) {
    command
      .description('write a specification to start from')
      .argument('[template]', `${Object.keys(templates).join(', ')}, or any product (default: list them)`)
      .option('--out <file>', 'file to write (default: named like the template)')
      .action(async (template: string | undefined, options: InitOptions) =>
        (await import('./commands/init.ts')).init(terminal, template, options),
      );
  },

  check(command, terminal) {
    settable(reported(watched(command)))
      .description('find problems in files')
      .argument('[path...]', projectFiles)
      .addOption(new Option('--fix', 'make the smallest changes that meet all goals').conflicts(['watch', 'set']))
      .addOption(new Option('--dry-run', 'with --fix, print the changes as a diff and write nothing').conflicts('watch'))
      .action(async (paths: string[], options: CommonOptions & Watched & FixOptions) => {
        if (options.watch) await (await import('./watch.ts')).watch(terminal, paths);
        else if (options.fix || options.dryRun) await (await import('./commands/fix.ts')).fix(terminal, paths, options);
        else await (await import('./commands/check.ts')).check(terminal, paths, options);
      });
  },

  run(command, terminal) {
    command
      .description('simulate the scenarios in a file')
      .argument('<file>', 'a .dsys file, or - for standard input')
      .argument('[scenario]', 'scenario to run (default: all)')
      .option('--system <name>', 'run only this system, if the file has several');
    seeded(command)
      .option('--campaign <file>', 'save results to a file, and resume from it')
      .option('--shard <i/n>', 'run every n-th seed, starting with the i-th; `dsys merge` combines the shards', shard);
    reported(shrinking(command).optionsGroup('Report:'), [...documentFormats, 'csv'])
      .option('--coverage', 'show what the runs covered and what they missed', false)
      .option('--plot <file>', plotHelp, svgFile)
      .optionsGroup('Traces:')
      .option('--trace <file>', 'save the events of one run for `dsys export`; in a folder, those of each failing seed')
      .addOption(
        new Option('--trace-sample <1/n>', 'keep one message in n, and all other events').argParser(fraction).default(1, 'every message'),
      )
      .addOption(new Option('--trace-when <when>', 'save every run, or only failing ones').choices(['always', 'failing']).default('always'))
      .option('--export <format=file>', 'save one run as `dsys export` does, such as chrome=run.json (repeatable)', exportChoice, [])
      .option('--findings', 'replay the findings about harms instead, and compare each with its prediction')
      .option('--worst-cases', 'run the worst cases and generated runs of each fault model instead')
      .option('--save', 'add the replayed findings or worst cases to the file, as scenarios')
      .addHelpText('after', '\nExample: dsys run bank.dsys Outage --seed 7 --runs 1')
      .action(async (file: string, scenario: string | undefined, options: RunOptions) =>
        (await import('./commands/run.ts')).run(terminal, file, scenario, options),
      );
  },

  plan(command, terminal) {
    settable(command)
      .description('show the steps of a migration, or find a safe order for them')
      .argument('<file>', 'a .dsys file, or - for standard input')
      .argument('[change]', 'change to show (default: all)')
      .option('--simulate', 'also run each step with faults injected, and compare the runs with the check', false)
      .option('--runs <n>', 'number of seeds for each combination of faults (default: 1)', integer(1))
      .option('--jobs <n>', 'number of workers (default: one per processor)', integer(1))
      .addOption(new Option('--format <format>', 'output format').choices(['text', 'json']).default('text'))
      .addHelpText('after', '\nExample: dsys plan bank.dsys Replace --simulate')
      .action(async (file: string, name: string | undefined, options: PlanOptions) =>
        (await import('./commands/plan.ts')).plan(terminal, file, name, options),
      );
  },

  test(command, terminal) {
    command.description('check files, run all their scenarios, and report what fails').argument('[path...]', projectFiles);
    reported(shrinking(seeded(watched(command))).optionsGroup('Report:'), [...documentFormats, 'html', 'csv']).action(
      async (paths: string[], options: TestOptions & Watched) => {
        if (options.watch) await (await import('./watch.ts')).watch(terminal, paths);
        else await (await import('./commands/test.ts')).test(terminal, paths, options);
      },
    );
  },

  analyze(command, terminal) {
    coloured(
      settable(
        withStrict(
          command
            .description('show what each failure does to a system, and where its downtime comes from')
            .argument('[path...]', `${specifications}; or maps`)
            .option('--system <name>', 'show only this system')
            .option('--deployment <protocol>', 'show only the details of deployments of this protocol')
            .option('--cut-sets <n>', 'list the cut sets of services up to this size (with --verbose: 2)', integer(1, 6))
            .option('--plot <file>', 'plot the latency of services against their traffic, as SVG', svgFile)
            .option('--columns <a,b>', columnsHelp)
            .option('--compare', 'show a column for each system, and for each value if --set names a const several times')
            .option('--effort <n>', 'how hard to search; the editor uses 1 as you type', integer(1), thorough)
            .addOption(
              new Option('--format <format>', 'output format').choices(['text', 'json', 'markdown', 'html', 'svg']).default('text'),
            )
            .option('--verbose', 'also show formulas, margins, cut sets and sources', false),
        ),
      ),
    ).action(async (paths: string[], options: AnalyzeOptions) =>
      options.compare
        ? (await import('./commands/compare.ts')).compare(terminal, paths, options)
        : (await import('./commands/analyze.ts')).analyze(terminal, paths, options),
    );
  },

  diff(command, terminal) {
    const reports = formatAndFile(diffDocumentFormats, 'markdown=diff.md');
    coloured(command)
      .description('show what a change makes worse or better')
      .argument('<old>', 'a file or folder, or a git revision such as main, main... or HEAD~1..HEAD')
      .argument('[new...]', 'the other file or folder; after a revision, the paths to compare')
      .option('--fail-if-worse', 'exit with 1 if anything got worse', false)
      .option('--old <system>', 'compare two systems of one file: this one, such as a base')
      .option('--new <system>', 'the system to compare with --old, such as a variant')
      .option('--render', 'run your helm and kustomize on both versions, without plugins or downloads')
      .addOption(new Option('--format <format>', 'output format').choices(['text', ...diffDocumentFormats]).default('text'))
      .option('--report <format=file>', 'also write a report to a file, such as markdown=diff.md (repeatable)', reports, [])
      .addOption(new Option('--comment <host>', 'in CI, keep one comment on the pull request up to date').choices(commentHosts))
      .option('--verbose', 'show all changes, however many there are', false)
      .action(async (old: string, rest: string[], options: DiffOptions) =>
        (await import('./commands/diff.ts')).diff(terminal, [old, ...rest], options),
      );
  },

  design(command, terminal) {
    coloured(
      settable(
        command
          .description('find the best quorums for the nodes of a system')
          .argument('<file>', 'a .dsys file, or - for standard input')
          .option('--system <name>', 'the system, if the file has several')
          .addOption(
            new Option('--goal <goal>', 'highest throughput, lowest latency, or fewest nodes asked')
              .choices(['throughput', 'latency', 'network'])
              .default('throughput'),
          )
          .addOption(
            new Option('--reads <share>', 'share of reads, such as 90%; or several shares with weights: 90%:3,50%:1')
              .argParser(readShares)
              .default([{ reads: 0.5, weight: 1 }], '50%'),
          )
          .option(
            '--quorums <reads,writes>',
            'quorums of the system to replace (default: those that a protocol needs to intersect)',
            twoNames,
          )
          .option('--nodes <name...>', 'nodes to use (default: the nodes of these quorums, or all that run a protocol)')
          .option('--from <name>', 'nodes that send the requests (default: the clients of the workloads, or the nodes themselves)')
          .optionsGroup('Limits:')
          .option('--min-throughput <rate>', 'operations per second, such as 2000/s', rate)
          .option('--max-latency <time>', 'mean latency, such as 20ms', time)
          .option('--max-nodes <n>', 'nodes that an operation asks, on average', positive)
          .option('--survive <n>', 'how many nodes can fail (default: the faults of the file, or else 1)', integer(0))
          .option('--survive-zones <n>', 'how many zones can fail', integer(0))
          .option('--spare <n>', 'how many nodes can fail during an operation without causing a retry', integer(0, 10), 0)
          .optionsGroup('Output:')
          .option('--fix', 'replace the quorums in the file', false)
          .option('--plot <file>', 'plot the trade-offs, as SVG', svgFile)
          .option('--effort <n>', 'how hard to search', integer(1), thorough)
          .addOption(new Option('--format <format>', 'output format').choices(['text', 'json']).default('text')),
      ),
    )
      .addHelpText('after', '\nExample: dsys design store.dsys --reads 90% --max-latency 20ms')
      .action(async (file: string, options: DesignOptions) => (await import('./commands/design.ts')).design(terminal, file, options));
  },

  fmt(command, terminal) {
    fromInput(command)
      .description('format files')
      .argument('[path...]', specifications)
      .option('--check', "change nothing, and fail if a file isn't formatted", false)
      .option('--upgrade', 'also replace the syntax of earlier releases', false)
      .action(async (paths: string[], options: FmtOptions) => (await import('./commands/fmt.ts')).fmt(terminal, paths, options));
  },

  explain(command, terminal) {
    command
      .description('explain a finding, or list all findings')
      .argument('[code]', 'code of the finding, such as DS3004 (default: list all)')
      .action(async (code: string | undefined) => (await import('./commands/explain.ts')).explain(terminal, code));
  },

  export(command, terminal) {
    command
      .description('make a web page of a trace, convert a trace or a network for other tools, or write the checklist of a change')
      .addArgument(new Argument('<format>', 'format to write').choices(['html', ...exportFormats, 'checklist', 'graphml', 'dot']))
      .argument('<trace>', 'file written by `dsys run --trace`; for checklist, graphml and dot, a .dsys file')
      .option('--out <file>', 'write to a file (default: print)')
      .option('--from <time>', 'skip what happened before this time of the run, such as 1.5s', time)
      .option('--to <time>', 'skip what happened after this time', time)
      .option('--nodes <name...>', 'export only these nodes, and the messages between them')
      .option('--limit <n>', 'number of events to draw (mermaid and shiviz only)', integer(1))
      .option('--change <name>', 'change to export (checklist only; default: all)')
      .option('--system <name>', 'system to export (graphml and dot only)')
      .addHelpText('after', '\nExample: dsys run bank.dsys Outage --trace run.trace && dsys export chrome run.trace --out run.json')
      .action(async (format: 'html' | ExportFormat | GraphFormat | 'checklist', trace: string, options: ExportOptions) => {
        if (format === 'graphml' || format === 'dot')
          return (await import('./commands/export-graph.ts')).exportGraph(terminal, format, trace, options);
        if (options.system !== undefined) throw new UsageError('--system works only with graphml and dot');
        if (format === 'html') return (await import('./commands/export-page.ts')).exportPage(terminal, trace, options);
        return format === 'checklist'
          ? (await import('./commands/plan.ts')).exportChecklist(terminal, trace, options)
          : (await import('./commands/export.ts')).exportTrace(terminal, format, trace, options);
      });
  },

  merge(command, terminal) {
    reported(command, [...documentFormats, 'csv'])
      .description('combine campaign shards into the report that one run of all seeds would give')
      .argument('<campaign...>', 'files written by `dsys run --campaign`')
      .option('--spec <file>', 'the .dsys file (default: the one named in the first campaign file)')
      .option('--out <file>', 'also save the combined campaign')
      .option('--plot <file>', plotHelp, svgFile)
      .action(async (paths: string[], options: MergeOptions) => (await import('./commands/merge.ts')).merge(terminal, paths, options));
  },

  worker(command, terminal) {
    command
      .description('run seeds and explorations for dsys commands that use --queue on other machines')
      .argument('<url>', 'a Redis or Valkey server, such as redis://queue.example.com')
      .option('--program <[name=]file>', 'also run the seeds of commands that have the same --program (repeatable)', collect, [])
      .option('--jobs <n>', 'number of batches at a time (default: one per processor)', integer(1))
      .option('--memory <mb>', memoryHelp, integer(1))
      .addHelpText('after', '\nThe password comes from DSYS_QUEUE_PASSWORD, or from the file that DSYS_QUEUE_PASSWORD_FILE names.')
      .action(async (url: string, options: WorkerOptions) => (await import('./commands/worker.ts')).worker(terminal, url, options));
  },

  import(command, terminal) {
    for (const tool of tools) tool.addImportOptions?.(command);
    const ofTools = tools.flatMap(({ importers = {} }) => Object.keys(importers));
    command
      .description(
        'turn Kubernetes manifests, Compose files, Terraform, validators, a map, or a Stellar or XRP Ledger network, into a .dsys file',
      )
      .addArgument(new Argument('<format>', 'the kind of input').choices([...ofTools, 'stellar', 'unl', 'validators', 'graph']))
      .argument(
        '<file...>',
        'a JSON file; for kubernetes, compose and terraform, files or folders; for validators, a genesis file, JSON pages or CSV; for graph, a map',
      )
      .option('--out <file>', 'write to a file (default: print)')
      .option('--force', 'overwrite the file if it exists', false)
      .option('--trusted', 'leave out nodes that no other node trusts', false)
      .option('--columns <a,b>', columnsHelp)
      .action(async (format: string, files: string[], options: ImportOptions) =>
        (await import('./commands/import.ts')).importNetwork(terminal, format, files, options),
      );
  },

  mcp(command) {
    command
      .description('let coding agents check, simulate and explain (Model Context Protocol, over standard input and output)')
      .action(async () => (await import('./commands/mcp.ts')).mcp());
  },

  lsp(command) {
    command
      .description('start the language server, for editors')
      .option('--stdio', 'use standard input and output (the only way)')
      .action(async () => (await import('./commands/lsp.ts')).lsp());
  },
};
