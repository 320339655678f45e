/**
 * Judges a history while it grows. After a successful operation, the operations on its key are
 * checked again, or all operations for a check that spans keys. A check stops after its first
 * violation, unless every kind of violation is wanted.
 *
 * Memory is limited: the keys that have been idle for longest are forgotten first, and then never
 * judged again.
 */
import { present } from '../../core/data/present.ts';
import { signatureOf } from '../../core/findings/finding-title.ts';
import { type Entry, isClient, type Key } from '../../core/history/entry.ts';
import type { EarlyCheck } from '../../../checkers/early.ts';
import type { Budget } from '../../core/seams/checker.ts';
import { traceOf } from '../../core/model/trace.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { LiveRequest, Violation } from './messages.ts';

export interface GrowingHistory {
  add(entry: Entry): void;
  /**
   * Judges what has grown since the last call; yields each violation once. If the run waits for the
   * result, a long part is left until it has grown by a tenth, which keeps the total work linear.
   */
  judge(options?: { readonly isAwaited: boolean }): AsyncGenerator<Violation, void>;
}

export interface GrowingOptions extends Pick<LiveRequest, 'everyKind'> {
  /** How many entries are kept in memory. */
  readonly entriesMax?: number;
}

const shortEntriesMax = 20_000;
const growthMin = 1.1;

/**
 * `checks` are those that can judge an unfinished history. `byKey` says whether a check judges each
 * key separately.
 */
export function growingHistory(
  checks: readonly EarlyCheck[],
  budget: Budget,
  { everyKind = false, entriesMax = 1_000_000 }: GrowingOptions = {},
): GrowingHistory {
  // The checks that have not stopped at a violation.
  const activeChecks = new Set(checks);
  // The kinds of violations that were yielded: the checker with the finding's type and title.
  const reported = new Set<string>();
  // The entries of each key, for checks by key, and all entries, for the other checks.
  const partsByKey = new Map<Key | undefined, Part>();
  const wholeHistory = newPart();
  let entryCount = 0;
  const keep = (part: Part, entry: Entry): void => {
    if (part.entries === undefined) return;
    // Each part is judged as a history of its own, so its entries are numbered from 0.
    part.entries.push({ ...entry, index: part.entries.length });
    entryCount += 1;
    if (entry.type === 'ok') part.hasGrown = true;
  };
  const forgetIdle = (): void => {
    for (const part of [...partsByKey.values(), wholeHistory]) {
      if (entryCount <= entriesMax) return;
      entryCount -= part.entries?.length ?? 0;
      part.entries = undefined;
    }
  };
  return {
    add(entry) {
      if (!isClient(entry.process)) return;
      const part = partsByKey.get(entry.key) ?? newPart();
      // Reinserting keeps the map ordered from the least to the most recently used key.
      partsByKey.delete(entry.key);
      partsByKey.set(entry.key, part);
      const needs = (byKey: boolean) => checks.some((check) => check.byKey === byKey);
      if (needs(true)) keep(part, entry);
      if (needs(false)) keep(wholeHistory, entry);
      if (entryCount > entriesMax) forgetIdle();
    },
    async *judge({ isAwaited } = { isAwaited: false }) {
      for (const part of [...partsByKey.values(), wholeHistory]) {
        if (!part.hasGrown || part.entries === undefined) continue;
        const { length } = part.entries;
        if (isAwaited && length > shortEntriesMax && length < part.judgedLength * growthMin)
          continue;
        part.hasGrown = false;
        part.judgedLength = length;
        for (const check of activeChecks) {
          // A check by key judges only the parts of single keys, and any other only the whole.
          if (check.byKey === (part === wholeHistory)) continue;
          if (isAwaited && part.undecided.has(check)) continue;
          const checker = check.checker.name;
          const findings = await violationsIn(part.entries, check, budget);
          if (findings === undefined) {
            part.undecided.add(check);
            continue;
          }
          if (findings.length > 0 && !everyKind) activeChecks.delete(check);
          for (const finding of everyKind ? findings : findings.slice(0, 1)) {
            const kind = `${checker} ${signatureOf(finding)}`;
            if (!reported.has(kind))
              yield {
                checker,
                type: finding.type,
                ...present({ title: finding.title }),
                summary: finding.summary,
              };
            reported.add(kind);
          }
        }
      }
    },
  };
}

/** The entries that a check judges together: those of one key, or all. */
interface Part {
  /** Undefined once they are forgotten. */
  entries: Entry[] | undefined;
  /** An operation has succeeded since the part was last judged. */
  hasGrown: boolean;
  /** The number of its entries when it was last judged. */
  judgedLength: number;
  /** The checks that have failed on it or used up their budget. No run waits for them again. */
  readonly undecided: Set<EarlyCheck>;
}

const newPart = (): Part => ({
  entries: [],
  hasGrown: false,
  judgedLength: 0,
  undecided: new Set(),
});

/** Undefined if the check did not finish. The final check reports why. */
async function violationsIn(
  entries: readonly Entry[],
  { checker, violationsIn }: EarlyCheck,
  budget: Budget,
): Promise<readonly Finding[] | undefined> {
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const history = { header, entries, torn: false };
  try {
    const result = await checker.check({ history, trace: traceOf([]), nodes: [] }, budget);
    const { verdict } = result;
    return verdict.verdict === 'unknown' && verdict.reason === 'budget'
      ? undefined
      : violationsIn(result);
  } catch {
    return undefined;
  }
}
