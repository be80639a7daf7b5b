import { maxSeed } from '../../../apps/api/max-seed.ts';
import { integer, time } from '../../../apps/cli/option-values.ts';
import type { ExploreOptions } from '../../../apps/cli/options.ts';
import { memoryHelp, reported, settable, waitHelp } from '../../../apps/cli/shared-options.ts';
import type { CliTool } from '../../../apps/cli/tool.ts';

export const explorer: CliTool = {
  commands: {
    explore(command, terminal) {
      reported(
        settable(
          command
            .description('model check the explorations in a file: try every possible run, and show the shortest counterexample')
            .argument('<file>', 'a .dsys file, or - for standard input')
            .argument('[name]', 'exploration to run (default: all)')
            .option('--system <name>', 'explore only this system, if the file has several')
            .option('--hunt', 'try only some runs, but long ones: finds deep bugs, and proves nothing')
            .option('--seed <n>', 'seed of a hunt (default: set by the exploration, or 1)', integer(0, maxSeed))
            .option('--jobs <n>', 'number of workers (default: one per processor)', integer(1))
            .option('--queue <url>', 'distribute long explorations over the machines where `dsys worker` runs')
            .option('--memory <mb>', memoryHelp, integer(1))
            .option('--resume <folder>', 'checkpoint long explorations to this folder, and resume from it')
            .option('--wait <time>', waitHelp, time),
        ),
      )
        .addHelpText('after', '\nExample: dsys explore bank.dsys TwoProposals')
        .action(async (file: string, name: string | undefined, options: ExploreOptions) =>
          (await import('./explore.ts')).explore(terminal, file, name, options),
        );
    },
  },
};
