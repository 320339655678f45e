/** `dsp worker`: takes runs from a queue, and executes them for a campaign on another machine. */
import { Flags } from '@oclif/core';
import { poolFlags } from '../campaign/flags.ts';
import { workerFlags } from '../campaign/queue-flags.ts';
import { DspCommand } from '../command.ts';
import { trustFlags } from '../trust-flags.ts';
import { summaries } from './summaries.ts';

export class Worker extends DspCommand {
  static override summary = summaries.worker;
  static override description =
    'Start it on any number of machines, in a copy of the project with the same dsp. It serves the oldest campaign first. ' +
    'Exits with 0 after --idle-seconds, whatever the verdicts; 64 usage or refused by every campaign, 69 no queue, 130 or 143 interrupted.';
  static override usage = 'worker --queue URL [FLAGS]';
  static override examples = [
    'dsp worker --queue redis://queue.internal:6379',
    'dsp worker --queue rediss://queue.internal:6380 --queue-ca ca.pem --idle-seconds 120',
  ];
  static override flags = {
    ...workerFlags,
    workers: poolFlags.workers,
    ...trustFlags,
    out: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: 'results',
      summary: 'where run folders stay that are too large for the queue [results]',
    }),
    quiet: Flags.boolean({ char: 'q', summary: 'no progress' }),
  };

  override async run(): Promise<number> {
    const { flags } = await this.parse(Worker);
    const { runQueueWorker } = await import('../campaign/queue-worker.ts');
    return runQueueWorker(flags);
  }
}
