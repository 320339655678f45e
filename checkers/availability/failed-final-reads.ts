/**
 * Reports final reads that failed without proving a key stuck (`stuck-keys.ts`). Safety checks skip
 * a failed read, so what it would have shown is untested.
 */
import { type Finding, unknown, valid } from '../../src/core/findings/verdict.ts';
import { type Entry, isClient, type Key, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { finalReadsFailed, finalWrites } from '../../src/core/model/key-retries.ts';
import { counted } from '../claims/shown.ts';
import { countErrors, mostOften } from './counts.ts';
import { isRefusal, isUnclassifiedError } from './error-classes.ts';
import type { Liveness } from './liveness.ts';

export function failedFinalReads(marks: readonly Entry[], history: HistoryEntries): Liveness {
  const [begin, end, failed] = ['final-reads', finalWrites, finalReadsFailed].map((name) =>
    marks.find(({ process, f }) => process === phaseProcess && f === name),
  );
  if (begin === undefined) return { verdict: valid, problems: [], findings: [] };
  const completions = eachEntry(history, begin.index + 1, end?.index).filter(
    ({ process, type }) => isClient(process) && type !== 'invoke',
  );
  if (failed === undefined)
    return { verdict: valid, problems: [], findings: unreadReplicaNotes(completions) };
  const problem = `no final read succeeded at any node${mostOften(countErrors([...completions]))}`;
  return { verdict: unknown('undecided'), problems: [problem], findings: [] };
}

/**
 * Notes each node that served reads, but returned errors for keys that other nodes served. Its copy
 * may be damaged. It is not a violation, because a node may own only some of the keys.
 */
function unreadReplicaNotes(completions: Iterable<Entry>): Finding[] {
  const readKeys = new Set<Key>();
  const byNode = new Map<string, { served: Set<Key>; errors: Map<Key, Entry> }>();
  for (const completion of completions) {
    const { node, key, type } = completion;
    if (node === undefined || key === undefined) continue;
    const results = byNode.get(node) ?? { served: new Set(), errors: new Map() };
    byNode.set(node, results);
    if (isRefusal(completion) || isUnclassifiedError(completion))
      results.errors.set(key, completion);
    if (type !== 'ok') continue;
    results.served.add(key);
    readKeys.add(key);
  }
  return [...byNode].flatMap(([node, { served, errors }]): Finding[] => {
    const failures = [...errors]
      .filter(([key]) => readKeys.has(key) && !served.has(key))
      .map(([, failure]) => failure);
    if (served.size === 0 || failures.length === 0) return [];
    const summary = `at the end ${node} failed to read ${counted(failures.length, 'key')} that other nodes served${mostOften(countErrors(failures))}`;
    return [{ type: 'replica-not-read', kind: 'note', summary, entries: [], details: { node } }];
  });
}
