/**
 * Whether enough of the load succeeded for the faults to have had something to destroy. Only
 * operations that began before the last fault ended count; warm-up, recovery and final reads do
 * not.
 *
 * A small number alone is not enough to object, because a run may be short on purpose. Nor is a
 * small share, because a server may be down for most of a run. Failures while a fault is active are
 * expected, and clients retry them at once, so they weigh less.
 */
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { entryPairsOf } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { isRefusal, isWorkloadRefusal } from './error-classes.ts';
import { mostOften } from './counts.ts';
import { isRead, operationKindOf } from './kinds.ts';

/** This many successes are always enough. */
const enoughSuccesses = 10;
/** This many successes are enough if the failed attempts were made during faults. */
const enoughDespiteFaults = 5;
/** With fewer successes, this share of all writes must succeed, and `kindShareMin` of each kind. */
const writesShareMin = 1 / 4;
const kindShareMin = 1 / 10;
/** A kind that was tried less often may have failed by chance. */
const kindAttemptsMin = 20;

interface Tally {
  ok: number;
  attempts: number;
  /** The number of attempts that failed while a fault was active. */
  excused: number;
  readonly errors: Record<string, number>;
}

/** A period with faults, as history indexes: from the start of one until none is left. */
interface Span {
  readonly from: number;
  readonly to: number;
}

/**
 * Describes what succeeded too rarely. Returns undefined otherwise, and for other tools' histories.
 */
export function tooFewSuccesses(
  marks: readonly Entry[],
  history: HistoryEntries,
): string | undefined {
  const phase = (name: string) =>
    marks.find(({ process, f }) => process === phaseProcess && f === name);
  const load = phase('load');
  const heal = phase('heal');
  if (load === undefined || heal === undefined) return undefined;
  const faults = faultSpans(marks);
  const writes = emptyTally();
  const kinds = new Map<string, Tally>();
  // The index in `faults` of the first span that has not begun yet.
  let nextFault = 0;
  // The history index of the latest invocation that succeeded.
  let lastServed = -1;
  for (const [invoke, completion] of entryPairsOf(eachEntry(history, load.index + 1, heal.index))) {
    if (completion === undefined || invoke.index > (faults.at(-1)?.to ?? Infinity)) continue;
    if (isOrdinaryResult(completion)) continue;
    while ((faults[nextFault]?.from ?? Infinity) < completion.index) nextFault += 1;
    // An outage lasts beyond its fault, until the system has served an operation again.
    const isDuringFault = Math.min(invoke.index, lastServed) < (faults[nextFault - 1]?.to ?? -1);
    if (completion.type === 'ok') lastServed = Math.max(lastServed, invoke.index);
    const kind = operationKindOf(invoke);
    if (!kinds.has(kind)) kinds.set(kind, emptyTally());
    count(kinds.get(kind)!, completion, isDuringFault);
    if (!isRead(kind)) count(writes, completion, isDuringFault);
  }
  const when = faults.length === 0 ? 'under load' : 'before or during the faults';
  if (areTooFewWrites(writes)) return describe(writes, 'writes', when);
  const rare = [...kinds].find(([, tally]) => isRareKind(tally));
  if (rare !== undefined) return describe(rare[1], `${rare[0]} operations`, when);
  return kinds.values().some(({ ok }) => ok > 0) ? undefined : `no operation succeeded ${when}`;
}

/** Returns the periods with faults in order, merging faults that overlap. */
function faultSpans(marks: readonly Entry[]): readonly Span[] {
  const spans: Span[] = [];
  for (const { start, stop } of faultTimeline(marks)) {
    const from = start.invoke.index;
    const to = stop?.completion?.index ?? Infinity;
    const overlapping = from < (spans.at(-1)?.to ?? -1) ? spans.pop() : undefined;
    spans.push({ from: overlapping?.from ?? from, to: Math.max(to, overlapping?.to ?? to) });
  }
  return spans;
}

/**
 * Whether the failure is a normal result, which counts neither as a success nor as an attempt. An
 * example is a compare-and-set that finds another value, whatever error a custom client gives it.
 */
const isOrdinaryResult = (completion: Entry): boolean =>
  isWorkloadRefusal(completion) ||
  (isRefusal(completion) && /^(?:cas|compare-?and-?s)/i.test(completion.f));

const emptyTally = (): Tally => ({
  ok: 0,
  attempts: 0,
  excused: 0,
  errors: Object.create(null) as Tally['errors'],
});

function count(tally: Tally, { type, error = type }: Entry, isDuringFault: boolean): void {
  tally.attempts += 1;
  if (type !== 'ok' && isDuringFault) tally.excused += 1;
  if (type === 'ok') tally.ok += 1;
  // Errors are only shown if there are too few successes, so stop collecting once there are enough.
  else if (tally.ok < enoughSuccesses) tally.errors[error] = (tally.errors[error] ?? 0) + 1;
}

const areTooFewWrites = ({ ok, attempts, excused }: Tally): boolean =>
  ok < Math.min(enoughSuccesses, (attempts - excused) * writesShareMin) ||
  ok < Math.min(enoughDespiteFaults, attempts * writesShareMin);

const isRareKind = ({ ok, attempts, excused }: Tally): boolean =>
  attempts >= kindAttemptsMin &&
  (ok === 0 || ok < Math.min(enoughSuccesses, (attempts - excused) * kindShareMin));

const describe = ({ ok, attempts, errors }: Tally, subject: string, when: string): string =>
  `${ok === 0 ? 'none' : `only ${ok}`} of ${grouped(attempts)} ${subject} succeeded ${when}${mostOften(errors)}`;
