/**
 * Restores a Paxos node from its disk. The journal has a snapshot and the acceptor's later changes.
 * From these it rebuilds the acceptor and the log of chosen commands, which applies each command
 * once and in order. `chosen.mark` is the last slot that has been applied.
 */
import type { ReplicatedState } from '../patterns/low-water-mark/replicated-state.ts';
import { lowWaterMarkBy } from '../patterns/low-water-mark/low-water-mark.ts';
import { noGeneration } from '../patterns/generation-clock/generation.ts';
import { correlationId } from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import { chosenLog } from '../patterns/paxos/chosen-log.ts';
import { openJournal, type Saved } from '../patterns/paxos/journal.ts';
import type { SlotValue } from '../patterns/paxos/messages.ts';
import { logIndex, noEntry } from '../patterns/write-ahead-log/entry.ts';
import type { Env } from '../sdk/env.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import type { Command } from './registers.ts';

export interface StorageOptions {
  readonly replicated: ReplicatedState;
  readonly apply: (value: SlotValue<Command>) => void;
  readonly failed: (error: unknown) => void;
}

/** Identifies a command in traces. Unique per request. */
export const commandNameOf = (command: Command): string =>
  command.call === 'no-op' ? command.call : correlationId(command);

/** Throws `LogDamaged` if the files are damaged. */
export async function openStorage(
  env: Env,
  parts: Parts,
  options: Options,
  { replicated: state, apply, failed }: StorageOptions,
) {
  const journal = await openJournal<Command>(env, {
    segmentBytesMax: options['segment-bytes-max'],
  });
  // `kept` is what the journal found on disk; `kept.chosen` is the last slot known to be chosen.
  const { kept } = journal;
  if (kept.state !== undefined) state.load(kept.state.state);
  const acceptor = parts.acceptor<Command>(env, kept.acceptor, (change) =>
    journal.write(change, chosen.mark),
  );
  const save = (): Saved<Command> => ({
    acceptor: acceptor.save(),
    state: { slot: chosen.mark, state: state.save() },
  });
  // Replaces the journal with a snapshot whenever it has grown enough.
  const lowWaterMark = lowWaterMarkBy(
    env,
    {
      state: { save, load: () => {} },
      policy: () => journal.unsaved >= options['snapshot-after-entries'],
      failed,
    },
    (_, saved) => journal.compact(saved),
  );
  const chosen = chosenLog<Command>(env, {
    acceptor,
    mark: kept.state?.slot ?? noEntry,
    valuesKept: options['values-kept'],
    nameOf: commandNameOf,
    apply(value) {
      apply(value);
      // No snapshot is taken during the replay below: it would replace the journal's last records,
      // which show what else is chosen.
      if (value.slot > kept.chosen)
        lowWaterMark.applied({ index: value.slot, generation: noGeneration });
    },
  });
  // Replay the commands that were chosen after the snapshot.
  while (chosen.mark < kept.chosen) chosen.learn(acceptor.valueAt(logIndex(chosen.mark + 1))!);
  return { journal, acceptor, chosen, compact: () => journal.compact(JSON.stringify(save())) };
}
