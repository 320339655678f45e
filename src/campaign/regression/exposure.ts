/**
 * Measures how often the variations of a recorded failure (runs with a similar load and other
 * timing) recreated its conditions. A passing run is evidence of a fix only if it did. The
 * conditions are that each of the failure's fault families hit its operations or, if it had no
 * faults, that its operations overlapped.
 */
import { lostRepliesIn } from '../../core/faults/lost-replies.ts';
import { faultTimeline } from '../../core/faults/timeline.ts';
import { type Entry, isNemesis } from '../../core/history/entry.ts';
import { entryPairsOf } from '../../core/history/operation.ts';
import { isFault } from '../../core/model/schedule.ts';
import { grouped } from '../../core/text/numbers.ts';
import type { ScheduledPlan } from '../shrink/scheduled-plan.ts';

export interface ReplayedHistory {
  readonly header: { readonly originNs: number };
  readonly entries: readonly Entry[];
}

interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

interface Condition {
  /** The start of a sentence that a count completes: `kill hit pay` 6 times. */
  readonly text: string;
  /** How often the condition must occur, in all runs together. */
  readonly needed: number;
  /** Counts its occurrences in one run. `calls` are the relevant operations, sorted by start. */
  readonly countIn: (calls: readonly Span[], history: ReplayedHistory) => number;
}

/**
 * How often a momentary event, such as a lost reply or an overlap, must occur. If one lost reply in
 * six triggers the bug, 30 of them miss it in fewer than 1 of 200 searches.
 */
const momentsNeeded = 30;
/**
 * How often a lasting fault must hit. Fewer are needed, because each affects many operations and
 * takes seconds.
 */
const faultsNeeded = 6;

export class Exposure {
  /** The functions that the schedule calls. If there are none, any operation counts. */
  readonly #names: ReadonlySet<string>;
  /** Those of the functions that succeeded at least once. Each of them must. */
  readonly #succeeded = new Set<string>();
  readonly #counts: Map<Condition, number>;

  constructor({ schedule: { operations }, concurrency }: ScheduledPlan) {
    const calls = operations.filter((each) => !isFault(each));
    const starts = operations.filter((each) => isFault(each) && each.f === 'start');
    const families = new Set(starts.map(({ thread }) => String(thread).slice('nemesis:'.length)));
    this.#names = new Set(calls.map(({ f }) => f));
    const subject = [...this.#names].join(' or ') || 'operations';
    const conditions =
      families.size > 0
        ? Array.from(families, (family) => hitBy(family, subject))
        : [concurrency > 1 ? overlapping(subject) : running(subject)];
    this.#counts = new Map(conditions.map((condition) => [condition, 0]));
  }

  add(history: ReplayedHistory): void {
    const calls: Span[] = [];
    for (const [{ f, timeNs }, completion] of entryPairsOf(history.entries)) {
      if (completion === undefined || (this.#names.size > 0 && !this.#names.has(f))) continue;
      if (completion.type === 'ok') this.#succeeded.add(f);
      calls.push({ fromNs: timeNs, toNs: completion.timeNs });
    }
    calls.sort((a, b) => a.fromNs - b.fromNs);
    for (const [condition, count] of this.#counts)
      this.#counts.set(condition, count + condition.countIn(calls, history));
  }

  /** Describes the conditions that are not met yet. */
  missing(): string[] {
    return [
      ...Array.from(this.#names.difference(this.#succeeded), (name) => `no ${name} succeeded`),
      ...[...this.#counts]
        .filter(([{ needed }, count]) => count < needed)
        .map(([{ text, needed }, count]) => `${text} ${count} of the required ${needed} times`),
    ];
  }

  describe(): string[] {
    return Array.from(this.#counts, ([{ text }, count]) => `${text} ${grouped(count)} times`);
  }
}

const hitBy = (family: string, subject: string): Condition => ({
  text: `${family} hit ${subject}`,
  needed: family === 'lost-reply' ? momentsNeeded : faultsNeeded,
  countIn: (calls, history) =>
    effectsOf(family, history).filter(({ fromNs, toNs }) =>
      calls.some((call) => call.fromNs <= toNs && call.toNs >= fromNs),
    ).length,
});

/** The periods in which a family's faults were in effect. A lost reply is a single moment. */
function effectsOf(family: string, { header, entries }: ReplayedHistory): Span[] {
  const marks = entries.filter(({ process }) => isNemesis(process));
  if (family === 'lost-reply')
    return lostRepliesIn(marks)
      .map(({ atNs }) => atNs - header.originNs)
      .map((atNs) => ({ fromNs: atNs, toNs: atNs }));
  return faultTimeline(marks)
    .filter((fault) => fault.family === family && fault.outcome === 'installed' && !fault.miss)
    .map(({ start, healedNs }) => ({ fromNs: start.invoke.timeNs, toNs: healedNs }));
}

const overlapping = (subject: string): Condition => ({
  text: `${subject} ran concurrently`,
  needed: momentsNeeded,
  countIn(calls) {
    let count = 0;
    let busyUntilNs = -Infinity;
    for (const { fromNs, toNs } of calls) {
      if (fromNs < busyUntilNs) count++;
      busyUntilNs = Math.max(busyUntilNs, toNs);
    }
    return count;
  },
});

const running = (subject: string): Condition => ({
  text: `${subject} ran`,
  needed: momentsNeeded,
  countIn: (calls) => calls.length,
});
