/**
 * Finds keys that can no longer be read or written although the system has recovered. Recovery is
 * tested on other keys, and no safety check objects to an operation that failed.
 *
 * A failure alone proves little: a follower refuses, a lock expires, an election interrupts. So the
 * run retries such keys (`src/run/phases/key-retries.ts`). A key is stuck if it failed at every
 * node, round after round until the recovery bound had passed, while another key worked.
 */
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Evidence, gradeOf, verdictOf } from '../../src/core/findings/grades.ts';
import {
  combine,
  type Finding,
  invalid,
  valid,
  type Verdict,
} from '../../src/core/findings/verdict.ts';
import { type Entry, type Key, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { stepSpans } from '../../src/core/history/sweep-spans.ts';
import {
  finalWrites,
  type KeyAccess,
  keysRetried,
  retryRoundsMin,
} from '../../src/core/model/key-retries.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { auditDamageIn } from '../audit-damage.ts';
import { share, shownList } from '../claims/shown.ts';
import { isMisdirected, isRefusal } from './error-classes.ts';
import { type KeyFailure, KeyOutcomes } from './key-outcomes.ts';
import { errorOf } from './last-failures.ts';
import type { Liveness } from './liveness.ts';
import { fieldOf, numberInMark } from './marks.ts';
import { shortTimeoutIn } from './short-timeout.ts';

/** The type of the note that counts the keys which no final read returned. */
export const keysNotRead = 'keys-not-read';

/** Keys that still failed when their retries reached the bound. */
interface FailingKeys {
  readonly access: KeyAccess;
  /** The key that has failed for longest comes first. */
  readonly failures: readonly (KeyFailure & { readonly key: Key })[];
  readonly keysInAll: number;
  /** Whether other keys worked meanwhile. */
  readonly isProven: boolean;
  readonly boundSeconds: number;
  readonly toNs: number;
}

export function stuckKeysIn(marks: readonly Entry[], history: HistoryEntries): Liveness {
  const ofRetries = stuckInRetries(marks, history);
  const ofAudits = auditDamageIn(marks, 'unreadable-key');
  if (ofAudits.length === 0) return ofRetries;
  return {
    verdict: invalid('liveness'),
    problems: [ofAudits[0]!.summary],
    findings: [...ofAudits, ...ofRetries.findings],
  };
}

/** Reads the history only if the run had to retry a key. */
function stuckInRetries(marks: readonly Entry[], history: HistoryEntries): Liveness {
  if (!marks.some(isRound)) return { verdict: valid, problems: [], findings: [] };
  const outcomes = new KeyOutcomes();
  const failing: FailingKeys[] = [];
  let rounds: Entry[] = [];
  let beganAt = -1;
  for (const entry of eachEntry(history)) {
    outcomes.note(entry);
    if (entry.process === phaseProcess && seriesStarts.has(entry.f)) {
      rounds = [];
      beganAt = entry.index;
    }
    if (!isRound(entry)) continue;
    rounds.push(entry);
    const found = failingAtBound(rounds, beganAt, outcomes);
    // Keys that were stuck after a step of a sweep are likely to be so at its end too.
    const isReported = failing.some((each) => each.isProven && each.access === found?.access);
    if (found !== undefined && !isReported) failing.push(found);
  }
  const judged = failing.map((each) => judge(each, marks, history));
  return {
    verdict: combine(judged.map(({ verdict }) => verdict)),
    problems: judged
      .filter(({ verdict }) => verdict.verdict !== 'valid')
      .map(({ finding }) => finding.summary),
    findings: [...judged.map(({ finding }) => finding), ...unreadNotes(marks, outcomes)],
  };
}

/**
 * Other keys must have worked in this share of the rounds. In a system that fails most requests at
 * random, some key fails every time by chance.
 */
const workingShareMin = 2 / 3;

/** Each of these marks may be followed by a series of rounds. */
const seriesStarts = new Set(['sweep-audit', 'final-reads', finalWrites]);

const isRound = ({ process, f }: Entry): boolean => process === phaseProcess && f === keysRetried;

const keysOf = (round: Entry): readonly unknown[] => [fieldOf(round, 'keys')].flat();

/** Undefined unless the last of these rounds reached the bound with a key that failed. */
function failingAtBound(
  rounds: readonly Entry[],
  beganAt: number,
  outcomes: KeyOutcomes,
): FailingKeys | undefined {
  const last = rounds.at(-1)!;
  const boundSeconds = numberInMark(last, 'boundSeconds');
  if (boundSeconds === undefined) return undefined;
  const access = fieldOf(last, 'access') === 'write' ? 'write' : 'read';
  const failedEverywhere = new Set(keysOf(last));
  const all = outcomes.readableKeys();
  const failures = all
    .filter((key) => !outcomes.wasServed(key, access, beganAt))
    .flatMap((key) => {
      const recent = outcomes
        .failuresOf(key, access)
        .filter(({ lastInvoke }) => lastInvoke.index > beganAt);
      // If a key was tried only at followers, their refusals say nothing about it.
      const failure =
        recent.findLast(({ lastCompletion }) => !isMisdirected(lastCompletion)) ??
        (failedEverywhere.has(key) ? recent.at(-1) : undefined);
      return failure === undefined ? [] : [{ ...failure, key }];
    })
    .toSorted((a, b) => a.firstInvoke.index - b.firstInvoke.index);
  const suspects = failures.filter(({ key }) => failedEverywhere.has(key));
  if (suspects.length === 0) return undefined;
  const proofs = rounds.filter((round) => fieldOf(round, 'othersWorked') === true);
  const failedOften = ({ key }: { readonly key: Key }): boolean =>
    proofs.filter((round) => keysOf(round).includes(key)).length >= retryRoundsMin;
  const isProven =
    proofs.includes(last) &&
    proofs.length >= rounds.length * workingShareMin &&
    suspects.some(failedOften);
  return { access, failures, keysInAll: all.length, isProven, boundSeconds, toNs: last.timeNs };
}

function judge(
  failing: FailingKeys,
  marks: readonly Entry[],
  history: HistoryEntries,
): { readonly verdict: Verdict; readonly finding: Finding } {
  const finding = findingOf(failing);
  const judged = (evidence: Omit<Evidence, 'harm'>, reason: string) => {
    const grade = gradeOf({ harm: 'stall', ...evidence });
    const summary = `${finding.summary}; ${reason}`;
    return { verdict: verdictOf([grade]), finding: { ...finding, ...grade, summary } };
  };
  const completions = failing.failures.map(({ lastCompletion }) => lastCompletion);
  const damage = damageBefore(failing.failures[0]!.firstInvoke, marks);
  if (damage === 'lasting')
    return judged({ isDeclared: true }, 'a store may refuse data that disk-damage has destroyed');
  if (mayStayRefused(completions, marks))
    return judged({ isDeclared: true }, 'the workload may allow that');
  if (damage === 'repaired')
    return judged({ isInDoubt: true }, 'the disk-damage of an earlier step may be the cause');
  if (!failing.isProven) return judged({ isInDoubt: true }, 'no other key kept working either');
  const timeout = shortTimeoutIn(marks, history);
  if (timeout !== undefined && completions.every((each) => timeout.explains(each)))
    return judged({ isInDoubt: true }, timeout.summary);
  return { verdict: verdictOf([finding]), finding: { ...finding, story: storyOf(failing) } };
}

/** Damage explains no failure that began before it. A sweep repairs it within its step. */
function damageBefore(
  { index }: Entry,
  marks: readonly Entry[],
): 'lasting' | 'repaired' | undefined {
  const damage = faultTimeline(marks)
    .filter(
      ({ family, outcome, miss }) => family === 'disk-damage' && outcome !== 'skipped' && !miss,
    )
    .findLast(({ start }) => start.invoke.index < index);
  if (damage === undefined) return undefined;
  const spans = stepSpans(marks);
  const stepAt = (at: number) => spans.findLast(({ from }) => from <= at);
  return stepAt(damage.start.invoke.index) === stepAt(index) ? 'lasting' : 'repaired';
}

/** A workload with a custom checker may refuse an operation for good. */
function mayStayRefused(completions: readonly Entry[], marks: readonly Entry[]): boolean {
  const recover = marks.find(({ process, f }) => process === phaseProcess && f === 'recover');
  const mayLast = recover !== undefined && fieldOf(recover, 'refusalsMayLast') === true;
  return mayLast && completions.every(isRefusal);
}

function findingOf({ access, failures, keysInAll, boundSeconds, toNs }: FailingKeys): Finding {
  const { key, lastCompletion } = failures[0]!;
  const listed = failures.slice(0, keysListedMax);
  const subject = share(failures.length, keysInAll, 'key');
  const example = `${failures.length > 1 ? 'for example' : 'namely'} key ${key}`;
  return {
    type: access === 'read' ? 'unreadable-key' : 'unwritable-key',
    ...gradeOf({ harm: 'stall' }),
    summary: `${subject} could not be ${participles[access]} for ${boundSeconds} s after recovery, ${example}: ${errorOf(lastCompletion)}`,
    // A sweep blames the step of the first entry.
    entries: [
      ...new Set(listed.flatMap((each) => [each.firstInvoke.index, each.lastInvoke.index])),
    ],
    details: {
      count: failures.length,
      keys: listed.map((each) => each.key),
      fromNs: toNs - boundSeconds * nsPerSecond,
      toNs,
    },
  };
}

function storyOf({ access, failures }: FailingKeys): string[] {
  const { key, firstInvoke } = failures[0]!;
  const seconds = (firstInvoke.timeNs / nsPerSecond).toFixed(1);
  return [
    `Key ${key} first failed like this at ${seconds} s, and no later ${access} of it succeeded.`,
    `The retries went to every node, and other keys were ${participles[access]} meanwhile.`,
  ];
}

/** A write that one of these keys has lost may go unnoticed. */
function unreadNotes(marks: readonly Entry[], outcomes: KeyOutcomes): Finding[] {
  const mark = marks.find(({ process, f }) => process === phaseProcess && f === 'final-reads');
  if (mark === undefined) return [];
  const all = outcomes.readableKeys();
  const unread = all.filter((key) => !outcomes.wasServed(key, 'read', mark.index));
  if (unread.length === 0) return [];
  const summary = `no final read returned ${share(unread.length, all.length, 'key')} (${shownList(unread)})`;
  const details = { count: unread.length, keys: unread.slice(0, keysListedMax) };
  return [{ type: keysNotRead, kind: 'note', summary, entries: [], details }];
}

const participles = { read: 'read', write: 'written' } as const;
const keysListedMax = 25;
