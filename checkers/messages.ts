/**
 * The `messages` checker, for runs in which dsp itself routes the nodes' messages (Maelstrom's
 * protocol). It reports message counts and latencies, and checks that enough operations succeeded.
 * A broadcast is *stable* once no later read lacks it.
 */
import { type History, phaseProcess } from '../src/core/history/entry.ts';
import { eachEntry, marksIn } from '../src/core/history/entry-columns.ts';
import { type Operation, pair } from '../src/core/history/operation.ts';
import { grouped } from '../src/core/text/numbers.ts';
import { messagesCounted } from '../src/core/seams/stdio.ts';
import { type Finding, invalid, unknown, valid } from '../src/core/findings/verdict.ts';
import { mostOften } from './availability/counts.ts';
import { numberInMark } from './availability/marks.ts';
import { type HistoryEnding, historyEndingOf } from './claims/ending.ts';
import { note } from './claims/findings.ts';
import {
  numberOption,
  type RawCheckerOptions,
  readCheckerOptions,
  booleanOption,
} from './claims/options.ts';
import { share } from './claims/shown.ts';
import { BudgetEnded, type Meter, meterOf } from './meter.ts';
import { setElementsOf, setReadsOf } from './set/elements.ts';
import { fatesOf } from './set/fates.ts';
import { finalRoundOf } from './set/final-round.ts';
import type { NamedChecker } from './spec.ts';
import { kindWithoutSuccess, nodesWithoutSuccess, unreadTransactions } from './untested.ts';

/**
 * `okShareMin`: from 0 to 1. `stable`: the operations are a set's, and its latencies are shown.
 * `everyKind`: each kind of operation must succeed once. `everyNode`: each node must serve a final
 * read, or any operation if the run has no final reads.
 */
export function messagesFrom(options: RawCheckerOptions): NamedChecker {
  const {
    okShareMin = 0,
    stable = false,
    ...required
  } = readCheckerOptions('messages', options, {
    okShareMin: numberOption,
    stable: booleanOption,
    everyKind: booleanOption,
    everyNode: booleanOption,
  });
  return {
    name: 'messages',
    description: 'counts the messages of each operation; enough of the operations succeeded',
    spec: { checker: 'messages', options },
    check({ history }, budget) {
      const marks = marksIn(history).filter(({ process }) => process === phaseProcess);
      const [load, countsMark] = ['load', messagesCounted].map((name) =>
        marks.find(({ f }) => f === name),
      );
      const operations = pair(eachEntry(history)).operations;
      const serverMessages = countsMark && numberInMark(countsMark, 'servers');
      const clientMessages = (countsMark && numberInMark(countsMark, 'clients')) ?? 0;
      const latency = stable
        ? stableLatency(operations, historyEndingOf(history), meterOf(budget))
        : undefined;
      const figures = {
        ...(serverMessages !== undefined && {
          messagesBetweenServers: serverMessages,
          messagesPerOperation: perOperation(serverMessages, operations),
          messagesPerOperationWithClients: perOperation(
            serverMessages + clientMessages,
            operations,
          ),
          messagesDropped: numberInMark(countsMark!, 'dropped') ?? 0,
        }),
        ...latency,
      };
      const summary = describeFigures(figures);
      const completed = operations.filter(
        ({ invokeIndex, completeIndex }) =>
          invokeIndex > (load?.index ?? Infinity) && completeIndex !== undefined,
      );
      const shortfall = shortfallOf(completed, okShareMin);
      const untested = untestedIn(history, operations, required);
      return {
        checker: 'messages',
        verdict: shortfall ? invalid('liveness') : untested ? unknown('vacuous') : valid,
        summary: shortfall?.summary ?? untested ?? (summary || 'no messages were counted'),
        findings: [
          ...(shortfall ? [shortfall] : []),
          ...(summary === '' ? [] : [note(messageFigures, summary, [])]),
        ],
        figures,
      };
    },
  };
}

const messageFigures = 'message-figures';

const perOperation = (messages: number, { length }: readonly Operation[]): number =>
  Number((messages / Math.max(1, length)).toFixed(2));

/** Says what was not tested although `everyKind` or `everyNode` requires it, if anything. */
function untestedIn(
  history: History,
  operations: readonly Operation[],
  { everyKind = false, everyNode = false },
): string | undefined {
  const ofKinds = everyKind
    ? (kindWithoutSuccess(operations) ?? unreadTransactions(operations))
    : undefined;
  if (ofKinds !== undefined || !everyNode) return ofKinds;
  const { finalReadsFrom = Infinity } = historyEndingOf(history);
  const hasFinalReads = operations.some(({ invokeIndex }) => invokeIndex > finalReadsFrom);
  const nodes = nodesWithoutSuccess(history, hasFinalReads ? finalReadsFrom : -1);
  return nodes && `no ${hasFinalReads ? 'final read' : 'operation'} succeeded on ${nodes}`;
}

/**
 * Returns the median and the maximum time until a broadcast was stable. It treats broadcasts as the
 * elements of a set, and reuses the set checker's analysis. Returns undefined if none became stable
 * or the budget ran out.
 */
function stableLatency(operations: readonly Operation[], ending: HistoryEnding, meter: Meter) {
  try {
    const reads = setReadsOf(operations, ending);
    const final = { reads: finalRoundOf(operations, reads, ending).reads, toleratedMs: 0 };
    const fates = fatesOf(setElementsOf(operations), reads, final, meter);
    const ms = fates
      .flatMap(({ kind, staleMs }) => (kind === 'stable' ? [staleMs] : []))
      .toSorted((a, b) => a - b);
    return ms.length === 0
      ? undefined
      : { stableMsMedian: ms[ms.length >> 1]!, stableMsMax: ms.at(-1)! };
  } catch (thrown) {
    if (thrown instanceof BudgetEnded) return undefined;
    throw thrown;
  }
}

function describeFigures(figures: Readonly<Partial<Record<string, number>>>): string {
  const {
    messagesPerOperation,
    messagesPerOperationWithClients,
    messagesBetweenServers = 0,
    messagesDropped = 0,
    stableMsMedian,
    stableMsMax = 0,
  } = figures;
  return [
    ...(messagesPerOperation === undefined
      ? []
      : [
          `${messagesPerOperation} messages per operation between servers (${grouped(messagesBetweenServers)} in total), ${messagesPerOperationWithClients} including clients; ${grouped(messagesDropped)} dropped`,
        ]),
    ...(stableMsMedian === undefined
      ? []
      : [
          `stable latency ${grouped(stableMsMedian)} ms at the median, ${grouped(stableMsMax)} ms at most`,
        ]),
  ].join('; ');
}

/** Returns a finding if less than `okShareMin` of the operations succeeded. */
function shortfallOf(operations: readonly Operation[], okShareMin: number): Finding | undefined {
  const unsuccessful = operations.filter(({ outcome }) => outcome !== 'ok');
  const ok = operations.length - unsuccessful.length;
  if (ok >= okShareMin * operations.length) return undefined;
  const wanted = okShareMin === 1 ? 'all' : `${Number((100 * okShareMin).toFixed(4))} %`;
  const errors = Object.fromEntries(
    Array.from(
      Map.groupBy(unsuccessful, ({ error, outcome }) => error ?? outcome),
      ([error, same]) => [error, same.length],
    ),
  );
  const summary = `only ${share(ok, operations.length, 'operation')} succeeded, and ${wanted} must${mostOften(errors)}`;
  return { ...note('unavailable', summary, unsuccessful), kind: 'liveness' };
}
