/** What a checker reads in a test: the entries of a history, and the nodes of its run. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { CheckInput } from '../src/core/seams/checker.ts';
import { traceOf } from '../src/core/model/trace.ts';
import { historyOf, type RecordedEntry } from './check-history.ts';

export const inputOf = (
  entries: readonly RecordedEntry[],
  nodes: readonly NodeId[] = [],
): CheckInput => ({ history: historyOf(entries), trace: traceOf([]), nodes });
