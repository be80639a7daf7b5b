import { Option } from 'commander';
import { integer } from '../../../apps/cli/option-values.ts';
import type { ProveOptions } from '../../../apps/cli/options.ts';
import { coloured, fromInput } from '../../../apps/cli/shared-options.ts';
import type { CliTool } from '../../../apps/cli/tool.ts';
import { defaultSteps } from '../result.ts';

export const prover: CliTool = {
  commands: {
    prove(command, terminal) {
      coloured(fromInput(command))
        .description('prove invariants for any number of nodes, with Z3')
        .argument('<file>', 'a .dsys file with `lemmas`, or - for standard input')
        .argument('[name]', 'lemmas or protocol to prove (default: all)')
        .option('--suggest', 'guess lemmas from reachable states, and print those that help', false)
        .option('--steps <n>', 'resource limit for each query, in Z3 steps', integer(1, 4_000_000_000), defaultSteps)
        .addOption(new Option('--format <format>', 'format of the output').choices(['text', 'json']).default('text'))
        .addHelpText('after', '\nExample: dsys prove vote.dsys')
        .action(async (file: string, name: string | undefined, options: ProveOptions) =>
          (await import('./prove.ts')).prove(terminal, file, name, options),
        );
    },
  },
};
