import { Option } from 'commander';
import { integer } from '../../../apps/cli/option-values.ts';
import type { JudgeOptions, TraceOptions } from '../../../apps/cli/options.ts';
import { coloured, withStrict } from '../../../apps/cli/shared-options.ts';
import type { CliTool } from '../../../apps/cli/tool.ts';
import { levelNames } from '../../../execution/history/transactions/model.ts';
import { type Criterion, criteria } from '../../../language/model/builtins/criteria.ts';

export const recorded: CliTool = {
  commands: {
    judge(command, terminal) {
      coloured(
        withStrict(
          command
            .description('check a recorded history of a real system against a specification')
            .argument('<spec>', 'a Jepsen model, such as cas-register or list-append, or a .dsys file with a specification')
            .argument('<history...>', 'recorded calls: JSON Lines, or a Jepsen history or log')
            .addOption(
              new Option('--criterion <name>', 'consistency model that the history must satisfy')
                .choices([...new Set([...Object.keys(criteria), ...levelNames])])
                .default(
                  'linearizable' satisfies Criterion,
                  'linearizable; strictly_serializable for list-append and rw-register; snapshot_isolation for long-fork',
                ),
            )
            .option('--specification <name>', 'the specification, if the file has several')
            .addOption(
              new Option('--failed-cas <meaning>', 'what a :fail without an :error says about a compare-and-set')
                .choices(['no-effect', 'mismatch'])
                .default('no-effect'),
            )
            .option('--initial <value>', "initial value of the model's registers, instead of nil")
            .option('--total <n>', 'the sum of all balances in the bank model', integer(0))
            .option('--negative-balances', 'allow negative balances in the bank model')
            .option('--effort <n>', 'search n times as long before giving up', integer(1), 1)
            .addOption(new Option('--format <format>', 'output format').choices(['text', 'json', 'html', 'markdown']).default('text')),
        ),
      ).action(async (spec: string, histories: string[], options: JudgeOptions) => {
        const criterion = command.getOptionValueSource('criterion') === 'default' ? undefined : options.criterion;
        await (await import('./judge.ts')).judge(terminal, spec, histories, { ...options, criterion });
      });
    },

    trace(command, terminal) {
      coloured(
        command
          .description("find out whether an implementation's log matches its protocol")
          .argument('<spec>', 'a .dsys file with a system that runs the protocol')
          .argument('<log...>', 'JSON Lines, one for each step of a node')
          .option('--deployment <protocol>', 'the protocol, if the file runs several')
          .option('--hidden <n>', 'how many steps may be missing from the log before each line', integer(0), 0)
          .option('--strict', 'fail on anything not checked')
          .addOption(new Option('--format <format>', 'output format').choices(['text', 'json']).default('text')),
      ).action(async (spec: string, logs: string[], options: TraceOptions) =>
        (await import('./trace.ts')).trace(terminal, spec, logs, options),
      );
    },
  },
};
