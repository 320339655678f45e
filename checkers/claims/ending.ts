/**
 * Reads how a history ended: whether it has final reads, and which operations they are. Final reads
 * show the state after all faults are healed. dsp's histories mark them as a phase, and Jepsen's
 * flag them with `final?`.
 */
import { type History, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, entryCount, marksIn } from '../../src/core/history/entry-columns.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { finalWrites } from '../../src/core/model/key-retries.ts';
import { numberInMark } from '../availability/marks.ts';

export interface HistoryEnding {
  /** Whether the history has dsp's phase marks. The histories of other tools do not. */
  readonly hasPhases: boolean;
  /** The index of the mark `final-reads`, if the run got that far. */
  readonly finalReadsFrom: number | undefined;
  /** The index of the mark `final-writes`. Nothing reads the writes that follow it. */
  readonly finalWritesFrom: number | undefined;
  /** The run got as far as recovery, but not to its final reads. */
  readonly lacksFinalReads: boolean;
  /** The run repeated its final reads until the nodes agreed, which `converged` judges. */
  readonly awaitsAgreement: boolean;
  /**
   * The last successful final read of each node among these operations, or of each client where
   * nodes are not recorded. Undefined for a history with neither phases nor `final?` flags.
   */
  finalReadsIn(operations: readonly Operation[]): Operation[] | undefined;
  /** The number of keys among these operations whose final reads all failed. */
  unreadKeysIn(operations: readonly Operation[]): number;
}

export function historyEndingOf(history: History): HistoryEnding {
  const phases = marksIn(history).filter(({ process }) => process === phaseProcess);
  const mark = phases.find(({ f }) => f === 'final-reads');
  const { flaggedFinal } = history;
  const isFinal = ({ invokeIndex }: Operation): boolean =>
    mark === undefined ? flaggedFinal?.has(invokeIndex) === true : invokeIndex > mark.index;
  // The node of each final entry, by history index. It is computed on first use.
  let nodes: ReadonlyMap<number, NodeId> | undefined;
  const readerOf = ({ completeIndex, process }: Operation) => {
    nodes ??= nodesAfter(history, mark?.index ?? Infinity);
    return nodes.get(completeIndex!) ?? process;
  };
  return {
    hasPhases: phases.length > 0,
    finalReadsFrom: mark?.index,
    finalWritesFrom: phases.find(({ f }) => f === finalWrites)?.index,
    lacksFinalReads: mark === undefined && phases.some(({ f }) => f === 'settle'),
    awaitsAgreement: mark !== undefined && numberInMark(mark, 'agreeWithinSeconds') !== undefined,
    unreadKeysIn(operations) {
      const byKey = Map.groupBy(operations.filter(isFinal), ({ key }) => key);
      return [...byKey.values()].filter((reads) => reads.every(({ outcome }) => outcome !== 'ok'))
        .length;
    },
    finalReadsIn(operations) {
      if (phases.length === 0 && flaggedFinal === undefined) return undefined;
      const reads = operations.filter(
        (each) => each.f === 'read' && each.outcome === 'ok' && isFinal(each),
      );
      const lastByReader = new Map(reads.map((read) => [readerOf(read), read]));
      return reads.filter((read) => lastByReader.get(readerOf(read)) === read);
    },
  };
}

/**
 * Returns the node of each entry after the given index. It scans backwards, because a history may
 * be stored in columns, from which each entry must be built first.
 */
function nodesAfter(history: History, index: number): Map<number, NodeId> {
  const nodes = new Map<number, NodeId>();
  for (let position = entryCount(history) - 1; position >= 0; position--) {
    const [entry] = eachEntry(history, position, position + 1);
    if (entry!.index <= index) break;
    if (entry!.node !== undefined) nodes.set(entry!.index, entry!.node);
  }
  return nodes;
}
