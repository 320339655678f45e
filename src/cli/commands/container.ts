/** `dsp container`: runs another command in a Linux container that allows every fault. */
import { Flags } from '@oclif/core';
import { usageError } from '../../core/errors.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { DspCommand } from '../command.ts';
import { summaries } from './summaries.ts';

export class ContainerCommand extends DspCommand {
  static override summary = summaries.container;
  static override description =
    'For a Mac, a CI runner, or a user who is not root. The project is mounted at its own path, so results appear where they always do. ' +
    "The container may mount disks and create networks, so it does not protect Docker's host from your code. Exits as COMMAND does.";
  static override usage = 'container [FLAGS] COMMAND [ARGUMENTS...]';
  static override examples = [
    'dsp container doctor',
    'dsp container --install etcd-server sweep --system etcd',
    'dsp container --base my-store-dev --env STORE_LICENSE sweep --depth first',
  ];
  static override flags = {
    base: Flags.string({
      helpValue: 'IMAGE',
      summary: 'a Debian or Ubuntu image with Node.js 26 [node:26-trixie-slim]',
    }),
    install: Flags.string({
      helpValue: 'etcd-server',
      summary: 'packages for apt, comma-separated',
      multiple: true,
      multipleNonGreedy: true,
      delimiter: ',',
    }),
    env: Flags.string({
      helpValue: 'NAME',
      summary: 'variables of your shell to pass on, besides DSP_*; comma-separated',
      multiple: true,
      multipleNonGreedy: true,
      delimiter: ',',
    }),
  };

  override async run(): Promise<number> {
    const start = startOfCommand(this.argv);
    const command = this.argv.slice(start);
    const { flags } = await this.parse(ContainerCommand, this.argv.slice(0, start));
    const names = Object.keys(summaries).filter((name) => name !== 'container');
    if (command.length === 0) throw usageError('COMMAND is missing', 'dsp container sweep');
    if (!names.includes(command[0]!))
      throw usageError(`${command[0]} is not a command of dsp`, nearestHint(command[0]!, names));
    const { runInContainer } = await import('../container/run-in-container.ts');
    const { base, install: packages = [], env: variables = [] } = flags;
    return runInContainer(command, { base, packages, variables });
  }
}

/** The first word that is neither a flag nor its value. */
function startOfCommand(argv: readonly string[]): number {
  const takesValue = (word: string | undefined): boolean =>
    Object.keys(ContainerCommand.flags).some((name) => word === `--${name}`);
  const start = argv.findIndex((word, at) => !word.startsWith('-') && !takesValue(argv[at - 1]));
  return start < 0 ? argv.length : start;
}
