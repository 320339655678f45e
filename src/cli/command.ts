/** The base class of all commands: the flag `--debug`, and an exit status as the result. */
import { Command, Flags } from '@oclif/core';

export abstract class DspCommand extends Command {
  static override baseFlags = {
    debug: Flags.boolean({ summary: 'show stack traces', helpGroup: 'GLOBAL' }),
  };

  /** Resolves to the exit status. */
  abstract override run(): Promise<number>;

  /** Leaves errors to `runCommand`; oclif would print them a second time. */
  protected override async catch(error: Error): Promise<void> {
    throw error;
  }
}
