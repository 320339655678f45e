/**
 * The proposer's rules: what a member must propose after a majority has promised, and when a value
 * is chosen.
 *
 * A value that any of them has accepted may be chosen already, by a majority that shares only this
 * one member with the majority that promised. So the proposer first completes the values that
 * earlier proposers started, and adds its own only after that. Of several values in one slot it
 * takes that of the highest ballot: the proposer of that ballot saw every lower one, and none was
 * chosen.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Quorum } from '../quorum/quorum.ts';
import { logIndex, type LogIndex } from '../write-ahead-log/entry.ts';
import type { Accepted, SlotValue } from './messages.ts';

export interface Proposer {
  /**
   * The values to propose first: for each slot after `mark` up to the last one with a found value,
   * that value, or `noOp` if there is none.
   */
  valuesToFinish<Command>(
    found: readonly Accepted<Command>[],
    mark: LogIndex,
    noOp: Command,
  ): readonly SlotValue<Command>[];
  /**
   * Reads wait until this slot is applied. A client may already have received the result of any
   * found value, and the state does not include it yet.
   */
  readableFrom(finishing: readonly SlotValue<unknown>[], mark: LogIndex): LogIndex;
  isChosen(quorum: Quorum, acceptedBy: ReadonlySet<NodeId>): boolean;
}

export type MakeProposer = typeof proposer;

export const proposer = (): Proposer => ({
  valuesToFinish(found, mark, noOp) {
    const highest = new Map<LogIndex, (typeof found)[number]>();
    for (const value of found)
      if (value.ballot > (highest.get(value.slot)?.ballot ?? 0)) highest.set(value.slot, value);
    const last = Math.max(mark, ...highest.keys());
    return Array.from({ length: last - mark }, (_, offset) => {
      const slot = logIndex(mark + 1 + offset);
      const value = highest.get(slot);
      return { slot, command: value === undefined ? noOp : value.command };
    });
  },
  readableFrom: (finishing, mark) => finishing.at(-1)?.slot ?? mark,
  isChosen: (quorum, acceptedBy) => quorum.isMet(acceptedBy),
});
