/**
 * The `watch-delivery` checker: once the system has healed and settled, every watch receives each
 * new event in time.
 *
 * It checks the end of a dsp run, in which clients write and wait for the events. A response
 * without events means that the watch had none. The time limit is the run's recovery bound. A watch
 * that only fails for that long is late too.
 */
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess, type ProcessId } from '../../src/core/history/entry.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { type Finding, invalid, unknown, valid } from '../../src/core/findings/verdict.ts';
import { numberInMark } from '../availability/marks.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { compactedIn } from './events.ts';
import { failingWatches } from './failing-watches.ts';

const checker = 'watch-delivery';
/** The default if a run does not specify its recovery time. */
const boundSecondsDefault = 20;

export const watchDelivery: NamedChecker = {
  name: checker,
  description: 'once the system has healed and settled, watches receive new events in time',
  spec: { checker },
  check({ history }) {
    const marks = marksIn(history).filter(({ process }) => process === phaseProcess);
    const last = marks.findLast(({ f }) => f === 'final-reads');
    const recovery = marks.findLast(({ f }) => f === 'recover');
    const boundSeconds =
      (recovery && numberInMark(recovery, 'boundSeconds')) ?? boundSecondsDefault;
    const threads = (recovery && numberInMark(recovery, 'threads')) ?? Infinity;
    const finalEntries = () =>
      last === undefined ? [] : eachEntry(history).filter(({ index }) => index > last.index);
    const { responses, findings: late } = judge(finalEntries(), boundSeconds);
    const findings = [...late, ...failingWatches(finalEntries(), threads, boundSeconds)];
    const [first] = findings;
    if (first !== undefined)
      return { checker, verdict: invalid('liveness'), summary: first.summary, findings };
    if (responses === 0) {
      const summary = 'no watch responded at the end, after the system had settled';
      return { checker, verdict: unknown('vacuous'), summary, findings };
    }
    const summary = `${counted(responses, 'response')} of watches at the end, and no event came later than ${boundSeconds} s`;
    return { checker, verdict: valid, summary, findings };
  },
};

interface Judged {
  readonly responses: number;
  /** At most one per client. */
  readonly findings: readonly Finding[];
}

/**
 * Finds watches that got no event although a write that they cover had been acknowledged more than
 * `boundSeconds` before their request. The value of an acknowledged write is its revision.
 */
function judge(entries: Iterable<Entry>, boundSeconds: number): Judged {
  const invocations = new Map<ProcessId, Entry>();
  const written: Entry[] = [];
  const late = new Map<ProcessId, Finding>();
  let responses = 0;
  for (const entry of entries) {
    const { process, type, f, value } = entry;
    if (type === 'invoke') invocations.set(process, entry);
    if (type !== 'ok') continue;
    if (f === 'write') written.push(entry);
    const request = invocations.get(process);
    if (f !== 'watch' || request === undefined) continue;
    responses++;
    if (!hasNothingNew(value, request) || late.has(process)) continue;
    const dueNs = request.timeNs - boundSeconds * nsPerSecond;
    const missed = written.find((write) => write.timeNs < dueNs && isWatched(write, request));
    if (missed !== undefined)
      late.set(process, {
        ...lateEvent(request, missed, boundSeconds),
        story: [laterWrites(written, missed)],
      });
  }
  return { responses, findings: [...late.values()] };
}

/** No events, or a compaction notice that only covers events before the requested revision. */
function hasNothingNew(response: unknown, { value }: Entry): boolean {
  const compacted = compactedIn(response);
  if (compacted === undefined) return Array.isArray(response) && response.length === 0;
  const { from } = (value ?? {}) as { from?: unknown };
  return typeof from === 'number' && compacted < from;
}

/** Whether the watch, from its requested revision on, includes the event of the write. */
function isWatched({ key, value: revision }: Entry, { key: watched, value }: Entry): boolean {
  const { from } = (value ?? {}) as { from?: unknown };
  return (
    typeof from === 'number' &&
    Number(revision) >= from &&
    (watched === undefined || watched === key)
  );
}

function laterWrites(written: readonly Entry[], missed: Entry): string {
  const later = written.filter(({ value }) => Number(value) > Number(missed.value)).length;
  return later === 0
    ? 'That was the last write: no further event followed it.'
    : `${counted(later, 'write')} followed it.`;
}

const lateEvent = (request: Entry, write: Entry, boundSeconds: number): Finding => ({
  type: 'late-event',
  kind: 'liveness',
  summary: `the watch of client ${request.process} had no event of revision ${String(write.value)} more than ${boundSeconds} s after that was written`,
  entries: [request.index, write.index],
});
