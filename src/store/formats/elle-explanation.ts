/**
 * The transactions in Elle's explanation of a cycle: lines such as `T1 = {:type :ok, :value […]}`.
 *
 * They are an excerpt, so most of what they read was written by transactions that are not shown.
 * Each such value gets a writer of its own with an unknown outcome, which claims the least.
 */
import { isTransaction, type MicroOperation } from './bare-transactions.ts';
import { readEdnOperation } from './edn-history.ts';
import { scanOf } from './edn-tokens.ts';
import { at } from './foreign.ts';
import type { HistoryBuilder } from './history-builder.ts';
import type { Pieces } from './pieces.ts';
import { allBytes } from './unpack.ts';

const definition = /^[ \t]*T\d+[ \t]*=[ \t]*(?=[{#])/m;

export const isElleExplanation = (head: string): boolean =>
  definition.test(head) && !head.includes(':invoke');

export function readElleExplanation(pieces: Pieces, builder: HistoryBuilder): void {
  const { source, log } = builder;
  const [before = '', ...parts] = allBytes(pieces, source, 2 ** 26)
    .toString()
    .split(definition);
  const transactions = new Map<string, readonly MicroOperation[]>();
  let line = before.split('\n').length;
  for (const part of parts) {
    const operation = readEdnOperation(scanOf(part, source, line));
    if (!isTransaction(operation.value)) throw at(source, line, 'expected a transaction');
    // A transaction may be on several cycles.
    const identity = JSON.stringify(operation);
    if (!transactions.has(identity)) builder.addRaw(operation, line);
    transactions.set(identity, operation.value);
    line += part.split('\n').length - 1;
  }
  const missing = missingWrites([...transactions.values()].flat());
  for (const write of missing) builder.addRaw({ type: 'info', value: [write] }, line);
  if (missing.length > 0)
    log.remark(`${source} is an excerpt; writes assumed outside it: ${missing.length}`);
}

function missingWrites(mops: readonly MicroOperation[]): MicroOperation[] {
  const writes = new Map<string, MicroOperation>();
  for (const [f, key, read] of mops)
    for (const value of f === 'r' ? [read ?? []].flat() : []) {
      const write = [Array.isArray(read) ? 'append' : 'w', key, value] as const;
      writes.set(JSON.stringify(write), write);
    }
  for (const mop of mops) writes.delete(JSON.stringify(mop));
  return [...writes.values()];
}
