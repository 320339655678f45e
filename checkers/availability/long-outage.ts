/**
 * Finds a load that was mostly one outage, because each fault came before the system worked again.
 * Faults that hit a system which is down test nothing, however much succeeded before the first.
 */
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, isClient, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { isResponse } from './error-classes.ts';
import { isRead, operationKindOf } from './kinds.ts';
import { fieldOf } from './marks.ts';

/**
 * An outage is reported only if it covers this share of the load and lasts `outageNsMin`, because
 * overlapping faults cause shorter ones by chance.
 */
const loadShareMin = 3 / 4;
const outageNsMin = 10 * nsPerSecond;
/**
 * It must also contain this many failures. A load that dsp has reduced to a minimal reproduction
 * has long gaps in which nothing is tried, and those are not outages.
 */
const failuresMin = 10;

interface Outage {
  readonly fromNs: number;
  toNs: number;
  failures: number;
}

/**
 * Describes the outage, or returns undefined if there was none. The rule applies only if the run
 * set `needsProgress` in its `load` mark, which runs of dsp's demo programs and of older plans do
 * not.
 */
export function longOutage(marks: readonly Entry[], history: HistoryEntries): string | undefined {
  const [load, heal] = ['load', 'heal'].map((name) =>
    marks.find(({ process, f }) => process === phaseProcess && f === name),
  );
  if (!load || !heal || fieldOf(load, 'needsProgress') !== true) return undefined;
  const results = () =>
    eachEntry(history, load.index + 1, heal.index).filter(
      ({ process, type }) => isClient(process) && type !== 'invoke',
    );
  // If the load has writes, only they count, because a cache may serve reads during an outage.
  const hasWrites = results().some(isWrite);
  const outage = longestOutage(hasWrites ? results().filter(isWrite) : results(), load.timeNs);
  const { fromNs, toNs, failures } = outage;
  const loadNs = heal.timeNs - load.timeNs;
  if (failures < failuresMin || toNs - fromNs < Math.max(outageNsMin, loadShareMin * loadNs))
    return undefined;
  const faults = faultTimeline(marks).filter(
    ({ outcome, start, healedNs }) =>
      outcome !== 'skipped' && healedNs > fromNs && start.invoke.timeNs < toNs,
  );
  // Report it only if some nemesis has two faults in the outage, so that it hit a system that was
  // still down.
  if (new Set(faults.map(({ family }) => family)).size === faults.length) return undefined;
  return `no ${hasWrites ? 'write' : 'operation'} succeeded between the faults for ${secondsOf(toNs - fromNs)} of the load's ${secondsOf(loadNs)}: raise --calm-seconds, or use fewer nemeses`;
}

/** Returns the longest period in which no operation got a success or a refusal. */
function longestOutage(results: Iterable<Entry>, startNs: number): Outage {
  let current: Outage = { fromNs: startNs, toNs: startNs, failures: 0 };
  let longest = current;
  for (const result of results) {
    current.toNs = result.timeNs;
    if (current.toNs - current.fromNs > longest.toNs - longest.fromNs) longest = current;
    if (isResponse(result)) current = { fromNs: result.timeNs, toNs: result.timeNs, failures: 0 };
    else current.failures += 1;
  }
  return longest;
}

const isWrite = (entry: Entry): boolean => !isRead(operationKindOf(entry));
const secondsOf = (ns: number): string => `${Math.round(ns / nsPerSecond)} s`;
