/**
 * Reads a history from Elle's explanation of a cycle, with lines like `T1 = {:type :ok, :value
 * […]}`.
 *
 * These transactions are an excerpt, so most of what they read was written by transactions that are
 * not shown. Each such value gets a separate writer with an unknown outcome, which is the weakest
 * assumption. Likewise a transaction begins as early as possible, unless the proof says when.
 *
 * Elle is Jepsen's checker of transactions, and the "proof" is its parsed explanation. A "mop" is
 * one step of a transaction, such as `['r', key, value]`.
 */
import { type MicroOperation, withoutResults } from './bare-transactions.ts';
import { parseProof, type ProofTransaction, transactionDefinition } from './elle-proof.ts';
import { errorAtLine } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import type { Pieces } from './pieces.ts';
import { allBytes } from './unpack.ts';

export const isElleExplanation = (head: string): boolean =>
  transactionDefinition.test(head) && !head.includes(':invoke');

export function readElleExplanation(pieces: Pieces, builder: HistoryBuilder): void {
  const { source, log } = builder;
  const proof = parseProof(allBytes(pieces, source, 2 ** 26).toString(), source);
  const assumed = missingWrites(proof.transactions.flatMap(({ mops }) => mops)).map(
    (write): ProofTransaction => ({
      completion: { type: 'info', value: [write] },
      mops: [write],
      line: proof.transactions.at(-1)!.line,
    }),
  );
  const events = eventsOf([...proof.transactions, ...assumed], proof.usesOrder, source);
  /** Numbers the transactions in the order of their invocations, for the explanation. */
  const numbers = new Map<ProofTransaction, number>();
  for (const { transaction, process, isInvocation } of events) {
    const { completion, mops, line } = transaction;
    const { type, error } = completion;
    const f = completion.f ?? undefined;
    if (isInvocation) {
      numbers.set(transaction, numbers.size);
      builder.addRaw({ process, type: 'invoke', f, value: withoutResults(mops) }, line);
    } else builder.addRaw({ process, type, f, value: mops, error }, line);
  }
  const explanation = proof.versionSteps.map(({ from, to, kind, key, value }) => ({
    from: numbers.get(from)!,
    to: numbers.get(to)!,
    kind,
    key,
    value,
  }));
  builder.setOrder({ order: 'none', explanation });
  if (assumed.length > 0)
    log.remark(`${source} is an excerpt; writes assumed outside it: ${assumed.length}`);
}

interface ProofEvent {
  readonly transaction: ProofTransaction;
  readonly process: number;
  readonly isInvocation: boolean;
  /** The index in the original history. */
  readonly index: number;
}

const beforeAll = Number.MIN_SAFE_INTEGER;
const afterAll = Number.MAX_SAFE_INTEGER;

/**
 * Returns an invocation and a completion for each transaction, in order. A transaction ends at its
 * index in the original history, and begins when the proof says, but not before the previous one of
 * its process has ended. Indexes and processes count only if the proof relies on them
 * (`usesOrder`). A transaction without them gets a separate process, and overlaps all others.
 */
function eventsOf(
  transactions: readonly ProofTransaction[],
  usesOrder: boolean,
  source: string,
): ProofEvent[] {
  const numberIn = (value: unknown): number | undefined =>
    usesOrder && Number.isSafeInteger(value) ? (value as number) : undefined;
  const endOf = ({ completion }: ProofTransaction): number =>
    numberIn(completion.index) ?? afterAll;
  const processOf = (each: ProofTransaction): number | undefined =>
    endOf(each) === afterAll ? undefined : numberIn(each.completion.process);
  let lastProcess = transactions.reduce((max, each) => Math.max(max, processOf(each) ?? -1), -1);
  /** By process: the index at which its latest transaction ended. */
  const lastEnds = new Map<number, number>();
  const events: ProofEvent[] = [];
  for (const transaction of transactions.toSorted((a, b) => endOf(a) - endOf(b))) {
    const process = processOf(transaction) ?? ++lastProcess;
    const end = endOf(transaction);
    const begin = Math.max(
      transaction.invokeIndex ?? beforeAll,
      lastEnds.get(process) ?? beforeAll,
    );
    if (begin > end)
      throw errorAtLine(source, transaction.line, 'the transaction ends before it begins');
    lastEnds.set(process, end);
    events.push(
      { transaction, process, isInvocation: true, index: begin },
      { transaction, process, isInvocation: false, index: end },
    );
  }
  return events.toSorted((a, b) => a.index - b.index);
}

/** The writes of the values that are read in `mops` but not written there. */
function missingWrites(mops: readonly MicroOperation[]): MicroOperation[] {
  const writes = new Map<string, MicroOperation>();
  // A read returns nothing, one value of a register, or a list of appended values.
  for (const [f, key, read] of mops)
    for (const value of f === 'r' ? [read ?? []].flat() : []) {
      const write = [Array.isArray(read) ? 'append' : 'w', key, value] as const;
      writes.set(JSON.stringify(write), write);
    }
  for (const mop of mops) writes.delete(JSON.stringify(mop));
  return [...writes.values()];
}
