import { type Command, Option } from 'commander';

/** Adds the flags of `RepositoryOptions`. */
export function withRepository(command: Command): Command {
  const added = (value: string, earlier: readonly string[] = []): readonly string[] => [...earlier, value];
  return command
    .option('--render', 'run your helm and kustomize on charts and overlays, without plugins or downloads')
    .option('--profile <name>', 'enable a Compose profile (repeatable)', added)
    .option('--env-file <file>', 'take the variables of Compose files from this file instead of .env (repeatable)', added);
}

export function auditCommand(command: Command): Command {
  command.hook('preAction', () => {
    if (command.args.length === 0 && command.getOptionValue('environment') === undefined)
      command.error("error: missing required argument 'path'");
  });
  return withRepository(command)
    .addOption(
      new Option('--fail-on <severity>', 'the least severe finding that fails the command (default: error)').choices(['error', 'warning']),
    )
    .option('--environment <name>', 'audit the model and inputs that dsys.json lists under this name')
    .description('find availability and data-loss risks in manifests, Compose files, Terraform and cluster listings')
    .argument(
      '[path...]',
      'manifests, .tf files, the output of `terraform show -json` or of tools such as `nodetool status`, folders, - for standard input, or a .dsys file whose sources they are',
    )
    .addHelpText(
      'after',
      '\nExamples:\n  dsys audit . --render --fail-on warning\n  dsys audit shop.dsys k8s plan.json\n  kubectl get nodes,pods,sts,pdb,cm -A -o json | dsys audit -',
    );
}
