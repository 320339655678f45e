/** Measures for how long a hung call kept all clients from writing. `stalls.ts` judges a bound. */
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { type Entry, isClient } from '../../src/core/history/entry.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { isRead, operationKindOf } from './kinds.ts';

/** Shorter gaps between writes occur by chance. */
const outageSecondsMin = 1;

interface Outage {
  readonly index: number;
  readonly call: string;
  readonly nodes: readonly string[];
  readonly heldSeconds: number;
  readonly seconds: number;
  readonly lastedUntilRelease: boolean;
}

/** One note about the longest outage, whose details list all in which another node was left. */
export function hungCallNotes(
  marks: readonly Entry[],
  history: HistoryEntries,
  nodes: readonly string[],
): Finding[] {
  const outages = faultTimeline(marks)
    .filter(({ family, outcome }) => family === 'hung-call' && outcome === 'installed')
    .flatMap((fault) => outageDuring(fault, history) ?? [])
    .filter((outage) => outage.seconds >= outageSecondsMin && outage.nodes.length < nodes.length)
    .toSorted((a, b) => b.seconds - a.seconds);
  const [longest] = outages;
  if (longest === undefined) return [];
  const { seconds, heldSeconds, call, lastedUntilRelease } = longest;
  const ending = lastedUntilRelease
    ? ', until dsp released the call'
    : ` for ${heldSeconds.toFixed(1)} s`;
  const summary = `no write succeeded for ${seconds.toFixed(1)} s while ${call} hung on ${longest.nodes.join(' ')}${ending}`;
  const entries = outages.map(({ index }) => index);
  return [{ type: 'hung-call-outage', kind: 'note', summary, entries, details: { outages } }];
}

function outageDuring(
  { start, stop, evidence }: Fault,
  history: HistoryEntries,
): Outage | undefined {
  const { call, reachedBy: nodes } = evidence;
  const [from, to] = [start.completion, stop?.invoke];
  if (!from || !to || !call || !nodes) return undefined;
  let lastWriteNs = from.timeNs;
  let longestNs = 0;
  let hasTried = false;
  for (const entry of eachEntry(history, start.invoke.index, to.index)) {
    if (!isClient(entry.process) || isRead(operationKindOf(entry))) continue;
    hasTried = true;
    if (entry.type !== 'ok' || entry.timeNs < from.timeNs) continue;
    longestNs = Math.max(longestNs, entry.timeNs - lastWriteNs);
    lastWriteNs = entry.timeNs;
  }
  if (!hasTried) return undefined;
  const lastGapNs = to.timeNs - lastWriteNs;
  return {
    index: start.invoke.index,
    call,
    nodes,
    heldSeconds: (to.timeNs - from.timeNs) / nsPerSecond,
    seconds: Math.max(longestNs, lastGapNs) / nsPerSecond,
    lastedUntilRelease: lastGapNs >= longestNs,
  };
}
