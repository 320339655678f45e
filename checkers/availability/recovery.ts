/**
 * Liveness after healing, from the marks of the phases: in `recover` each client thread retries,
 * and all of them must have been served when the next phase begins: `settle`, or `final-reads` in
 * older histories. An interrupted or torn run has neither, and then recovery is not judged.
 *
 * `recovery-by-kind.ts` judges runs whose clients tried every kind of operation. This file judges
 * those of rules 1, where a client stopped at its first `ok`. There a client that was refused every
 * time was answered too: nine of ten clients get no lock while the tenth holds it. Recovery is
 * proved only by a success, or by refusals with errors that the system already used before the
 * first fault. A new error such as `read-only` proves neither recovery nor a violation.
 */
import { type Entry, isClient, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { isAnswer, isRefusal } from './answers.ts';
import { countErrors, mostOften } from './counts.ts';
import { lastFailures } from './last-failures.ts';
import { fieldOf, numberIn, wholeNumberIn } from './marks.ts';
import { recoveryByKind } from './recovery-by-kind.ts';
import { draining, type RecoveryPhase, type Recovery } from './recovery-phase.ts';
import { stepSpans } from '../../src/core/history/sweep-spans.ts';

/** A sweep has the same trials after each step, and is judged by the first that failed. */
export function recoveryOf(marks: readonly Entry[], history: HistoryEntries): Recovery {
  const spans = stepSpans(marks);
  const ofSteps = spans
    .filter(({ ended }) => ended?.recoverySeconds === undefined)
    .map(({ marks: own }) => own.slice(own.findLastIndex(isPhase('sweep-recover'))))
    .map((own) => recoveryIn(own, history, 'sweep-recover', 'sweep-recovered'));
  const last = recoveryIn(marks, history, 'recover', 'settle', 'final-reads');
  const first = (kind: Recovery['kind']) => [...ofSteps, last].find((each) => each.kind === kind);
  const judged = first('not-recovered') ?? first('unproven') ?? first('recovered');
  if (judged !== undefined || spans.length === 0 || ofSteps.length > 0) return judged ?? last;
  return { kind: 'recovered', summary: 'clients worked again after each completed step' };
}

function recoveryIn(
  marks: readonly Entry[],
  history: HistoryEntries,
  ...names: [begin: string, ...ends: string[]]
): Recovery {
  const [begin, usualEnd, otherEnd] = names.map((name) => marks.find(isPhase(name)));
  const end = usualEnd ?? otherEnd;
  if (begin === undefined || end === undefined || end.index < begin.index)
    return { kind: 'not-judged', summary: 'the run ended before clients could recover' };
  const triedBetween = (from: Entry, to: Entry): Entry[] =>
    eachEntry(history, from.index + 1, to.index)
      .filter(({ process }) => isClient(process))
      .toArray();
  const drainMark = marks
    .filter(isPhase(draining))
    .find(({ index }) => index > begin.index && index < end.index);
  const drain = drainMark && {
    threads: [fieldOf(drainMark, 'threads')].flat().filter((each) => typeof each === 'number'),
    tried: triedBetween(drainMark, end),
  };
  const tried = triedBetween(begin, drainMark ?? end);
  const ok = new Set(tried.filter(({ type }) => type === 'ok').map(({ process }) => process));
  const threads = wholeNumberIn(end, 'threads') ?? wholeNumberIn(begin, 'threads') ?? ok.size;
  const recovered = wholeNumberIn(end, 'recoveredThreads') ?? ok.size;
  const boundSeconds = numberIn(begin, 'boundSeconds');
  const within = boundSeconds === undefined ? '' : ` within ${boundSeconds} s`;
  const attempts = { begin, threads, within, tried, failedAt: fieldOf(end, 'failedAt') };
  if (fieldOf(begin, 'trials') === true)
    return recoveryByKind({ ...attempts, ...(drain && { drain }) }, history);
  const refused = recovered < threads ? refusedThreads(attempts) : 0;
  if (recovered + refused < threads) return notRecovered(attempts, recovered + refused);
  const refusals = countErrors(tried.filter(isRefusal));
  if (refused > 0 && (recovered === 0 || !areUsual(refusals, marks, history)))
    return {
      kind: 'unproven',
      summary: `${refused} of ${threads} clients had every operation refused after healing${mostOften(refusals)}, so it is unknown whether the system recovered`,
    };
  const answered = refused === 0 ? '' : `, ${refused} of them refused${mostOften(refusals)}`;
  return {
    kind: 'recovered',
    summary: `all ${threads} clients worked again${within} after healing${answered}`,
  };
}

const lastOfEach = (
  { tried, threads }: RecoveryPhase,
  test: (entry: Entry) => boolean,
): ReadonlyMap<number, Entry> =>
  new Map(tried.filter(test).map((entry) => [Number(entry.process) % threads, entry]));

/** How many clients were refused until the end; an `ok` would have ended their attempts. */
const refusedThreads = (attempts: RecoveryPhase): number =>
  [...lastOfEach(attempts, ({ type }) => type !== 'invoke').values()].filter(isRefusal).length;

/** Whether the system refused with each of these errors under load before the first fault. */
function areUsual(
  refusals: Readonly<Record<string, number>>,
  marks: readonly Entry[],
  history: HistoryEntries,
): boolean {
  const firstFault = marks.find(({ process, f }) => isNemesis(process) && f === 'start');
  const untilIndex = firstFault?.index ?? marks.find(isPhase('recover'))?.index;
  const unseen = new Set(Object.keys(refusals));
  for (const entry of eachEntry(history, 0, untilIndex)) {
    if (unseen.size === 0) break;
    if (isClient(entry.process) && isRefusal(entry)) unseen.delete(wordsOf(entry));
  }
  return unseen.size === 0;
}

function notRecovered(attempts: RecoveryPhase, answered: number): Recovery {
  const { threads, within, tried, failedAt } = attempts;
  const completions = lastOfEach(attempts, ({ type }) => type !== 'invoke');
  const failures = new Map([...completions].filter(([, entry]) => !isAnswer(entry)));
  const lastTries = [...lastOfEach(attempts, ({ type }) => type === 'invoke')]
    .filter(([thread]) => !isAnswer(completions.get(thread) ?? { type: 'info' }))
    .map(([, { index }]) => index);
  const errors = countErrors(tried.filter(({ type }) => type === 'fail' || type === 'info'));
  const missing = `${threads - answered} of ${threads} clients`;
  const why = failures.size === 0 ? '' : `: ${lastFailures(failures, failedAt)}`;
  const finding: Finding = {
    type: 'not-recovered',
    kind: 'liveness',
    summary: `${missing} could not work again${within} after healing${why}`,
    entries: lastTries.slice(0, entriesMax),
    details: { threads, recoveredThreads: answered, errors },
  };
  return { kind: 'not-recovered', finding, failures: [...failures.values()] };
}

const wordsOf = ({ error, type }: Entry): string => error ?? type;

const entriesMax = 50;

const isPhase =
  (name: string) =>
  ({ process, f }: Entry): boolean =>
    process === phaseProcess && f === name;
