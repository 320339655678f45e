/**
 * Whether enough of the load succeeded for the faults to have had something to destroy. Only
 * operations that began before the last fault ended count; warm-up, recovery and final reads do
 * not.
 *
 * A small number alone is not enough to object, because a run may be short on purpose. Nor is a
 * small share, because a server may be down for most of a run.
 */
import { type Entry, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { pairsOf } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/numbers.ts';
import { isRefusal, isWorkloadRefusal } from './answers.ts';
import { mostOften } from './counts.ts';
import { isRead, kindOf } from './kinds.ts';

/** This many successes are always enough. */
const enough = 10;
/** Below that, all writes together need this share of their attempts, and each kind the smaller. */
const writesShareMin = 1 / 4;
const kindShareMin = 1 / 10;
/** A kind that was tried less often may have failed by chance. */
const kindAttemptsMin = 20;

interface Tally {
  ok: number;
  attempts: number;
  readonly errors: Record<string, number>;
}

/** What is missing; undefined if nothing is, and for histories of other tools. */
export function tooFewSuccesses(
  marks: readonly Entry[],
  history: HistoryEntries,
): string | undefined {
  const phase = (name: string) =>
    marks.find(({ process, f }) => process === phaseProcess && f === name);
  const [load, heal] = [phase('load'), phase('heal')];
  if (load === undefined || heal === undefined) return undefined;
  const faultsEnd = endOfFaults(marks);
  const writes = emptyTally();
  const kinds = new Map<string, Tally>();
  for (const [invoke, completion] of pairsOf(eachEntry(history, load.index + 1, heal.index))) {
    if (completion === undefined || invoke.index > (faultsEnd ?? Infinity)) continue;
    if (isOrdinaryResult(completion)) continue;
    const kind = kindOf(invoke);
    if (!kinds.has(kind)) kinds.set(kind, emptyTally());
    count(kinds.get(kind)!, completion);
    if (!isRead(kind)) count(writes, completion);
  }
  const when = faultsEnd === undefined ? 'under load' : 'before or during the faults';
  if (isBelow(writes, writesShareMin)) return describe(writes, 'writes', when);
  const rare = [...kinds].find(
    ([, each]) => each.attempts >= kindAttemptsMin && isBelow(each, kindShareMin),
  );
  if (rare !== undefined) return describe(rare[1], `${rare[0]} operations`, when);
  return kinds.values().some(({ ok }) => ok > 0) ? undefined : `no operation succeeded ${when}`;
}

/** The index at which the healing of the last fault began; undefined without faults. */
function endOfFaults(marks: readonly Entry[]): number | undefined {
  const active = new Set<Entry['process']>();
  let end: number | undefined;
  for (const { process, f, type, index } of marks) {
    if (!isNemesis(process) || type !== 'invoke') continue;
    if (f === 'start') active.add(process);
    else if (active.delete(process)) end = index;
  }
  return active.size > 0 ? Infinity : end;
}

/** A comparison that finds another value was served, whatever a user's client calls that. */
const isOrdinaryResult = (completion: Entry): boolean =>
  isWorkloadRefusal(completion) ||
  (isRefusal(completion) && /^(?:cas|compare-?and-?s)/i.test(completion.f));

const emptyTally = (): Tally => ({
  ok: 0,
  attempts: 0,
  errors: Object.create(null) as Tally['errors'],
});

function count(tally: Tally, { type, error = type }: Entry): void {
  tally.attempts += 1;
  if (type === 'ok') tally.ok += 1;
  else if (tally.ok < enough) tally.errors[error] = (tally.errors[error] ?? 0) + 1;
}

const isBelow = ({ ok, attempts }: Tally, shareMin: number): boolean =>
  ok < Math.min(enough, attempts * shareMin);

const describe = ({ ok, attempts, errors }: Tally, what: string, when: string): string =>
  `${ok === 0 ? 'none' : `only ${ok}`} of ${grouped(attempts)} ${what} succeeded ${when}${mostOften(errors)}`;
