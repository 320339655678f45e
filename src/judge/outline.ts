/**
 * The outline of a history: the marks and counts that a run's verdict needs besides the results of
 * the checks. The judge sends it to its parent, which then does not have to read the history again.
 */
import {
  type Entry,
  type EntryType,
  isClient,
  type Key,
  phaseProcess,
} from '../core/history/entry.ts';
import { mayHaveWritten } from '../../checkers/actions/suspects.ts';
import { isResponse, isTimeout } from '../../checkers/availability/error-classes.ts';
import { OutageMeter } from './outage-meter.ts';

export interface Outline {
  /** The entries of nemeses and phases, except the trials of an exploration. */
  readonly marks: readonly Entry[];
  /** The number of clients' entries of each type. */
  readonly clients: Readonly<Record<EntryType, number>>;
  /** The number of keys that clients used. */
  readonly keys: number;
  /** The time of the last entry. */
  readonly lastNs: number;
  /** For each step of a sweep, which is a run that tries one fault per step. */
  readonly steps: readonly StepCounts[];
}

/** Counts of completed actions. A refusal is not a failure; `writes` counts successful writes. */
export interface StepCounts extends Record<'requests' | 'failed' | 'timedOut' | 'writes', number> {
  /** The longest outage, if there was one. */
  outageSeconds?: number;
}

export function outlineOf(entries: Iterable<Entry>): Outline {
  const clients = { invoke: 0, ok: 0, fail: 0, info: 0 };
  const marks: Entry[] = [];
  const keys = new Set<Key>();
  const steps: StepCounts[] = [];
  // The counts of the current step; undefined between steps.
  let step: StepCounts | undefined;
  let lastNs = 0;
  const outages = new OutageMeter();
  for (const entry of entries) {
    if (entry.key !== undefined) keys.add(entry.key);
    if (isClient(entry.process)) clients[entry.type] += 1;
    else if (!isTrialMark(entry)) marks.push(entry);
    lastNs = entry.timeNs;
    if (isClient(entry.process)) outages.note(entry);
    if (step !== undefined && isClient(entry.process)) countCompletion(step, entry);
    if (entry.process !== phaseProcess) continue;
    if (entry.f === 'sweep-step') {
      step = { requests: 0, failed: 0, timedOut: 0, writes: 0 };
      steps.push(step);
      outages.restart(entry.timeNs);
    }
    if (entry.f !== 'sweep-step-ended') continue;
    if (step !== undefined && outages.longestSeconds > 0)
      step.outageSeconds = outages.longestSeconds;
    step = undefined;
  }
  return { marks, clients, keys: keys.size, lastNs, steps };
}

/**
 * Whether the entry records a single execution of `dsp explore`, or those that it is compared with.
 * These are most of an exploration's history, and only its checker needs them.
 */
const isTrialMark = ({ f }: Entry): boolean => f === 'explore-trial' || f === 'explore-subject';

function countCompletion(step: StepCounts, entry: Entry): void {
  const { type: outcome, requests = [] } = entry;
  if (outcome === 'invoke') return;
  step.requests += 1;
  if (!isResponse(entry)) step.failed += 1;
  if (isTimeout(entry)) step.timedOut += 1;
  if (outcome === 'ok' && mayHaveWritten({ outcome, requests })) step.writes += 1;
}
