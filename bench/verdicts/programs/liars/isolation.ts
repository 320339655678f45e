/** Transactions on a single node, in memory, at each isolation level and no higher. */
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from './machine/machine.ts';
import { changed, type Step } from './machine/transactions.ts';
import { Refusal } from './rpc.ts';
import { traits, type Concurrency } from './traits.ts';

interface Transaction {
  readonly session: string | undefined;
  readonly startMs: number;
  /** The keys on whose values it depends. */
  readonly keys: Set<string>;
  readonly writes: Step[];
}

/** In their serial order. */
const commits: Transaction[] = [];
/** The writes of open transactions. */
const dirty: Step[] = [];
const owners = new Map<string, Transaction>();
const stepMs = 30;
/** How far into the past a transaction may be placed. */
const pastMsMax = 200;

const writesOf = (transactions: readonly Transaction[]): Step[] =>
  transactions.flatMap(({ writes }) => writes);

const valueAfter = (writes: readonly Step[], key: string): unknown =>
  writes.reduce<unknown>((old, step) => (step[1] === key ? changed(step, old) : old), null);

export async function transactWith(concurrency: Concurrency, command: Command): Promise<Step[]> {
  const { args, session } = command;
  const steps = args[0] as Step[];
  const own = { session, startMs: performance.now(), keys: new Set<string>(), writes: [] };
  return concurrency === 'serial' ? runSerially(own, steps) : interleave(concurrency, own, steps);
}

/** Moves the transaction before recent ones, as far as that changes none of their reads. */
function runSerially(own: Transaction, steps: readonly Step[]): Step[] {
  const written = steps.flatMap(([f, key]) => (f === 'r' ? [] : [key]));
  const mayPrecede = ({ session, startMs, keys }: Transaction): boolean =>
    traits.order !== undefined &&
    own.startMs - startMs < pastMsMax &&
    (traits.order === 'any' || session !== own.session) &&
    !written.some((key) => keys.has(key));
  const position = commits.findLastIndex((each) => !mayPrecede(each)) + 1;
  const before = writesOf(commits.slice(0, position));
  commits.splice(position, 0, own);
  return steps.map((step) => {
    const [f, key] = step;
    if (f === 'r') own.keys.add(key);
    else own.writes.push(step);
    return f === 'r' ? [f, key, valueAfter([...before, ...own.writes], key)] : step;
  });
}

async function interleave(
  concurrency: Concurrency,
  own: Transaction,
  steps: readonly Step[],
): Promise<Step[]> {
  const snapshot = concurrency.endsWith('snapshots') ? snapshotFor(concurrency, own) : undefined;
  const visible = (): Step[] => [
    ...writesOf(snapshot ?? commits),
    ...(concurrency === 'dirty-reads' ? dirty : own.writes),
  ];
  const results: Step[] = [];
  try {
    for (const step of steps) {
      const [f, key] = step;
      own.keys.add(key);
      results.push(f === 'r' ? [f, key, valueAfter(visible(), key)] : step);
      if (f !== 'r') write(concurrency, own, step, snapshot);
      await sleep(randomInt(4 * stepMs) / steps.length);
    }
    if (concurrency === 'dirty-reads' && randomInt(5) === 0) throw new Refusal('aborted at will');
    if (own.writes.length > 0) commits.push(own);
    return results;
  } finally {
    for (const step of own.writes) {
      owners.delete(step[1]);
      dirty.splice(dirty.indexOf(step), 1);
    }
  }
}

function write(
  concurrency: Concurrency,
  own: Transaction,
  step: Step,
  snapshot: readonly Transaction[] | undefined,
): void {
  const [, key] = step;
  if (concurrency === 'dirty-writes') return void commits.push({ ...own, writes: [step] });
  const checksWrites = snapshot !== undefined && concurrency !== 'unchecked-snapshots';
  const unseen = checksWrites ? new Set(commits).difference(new Set(snapshot)) : [];
  const isOutdated = writesOf([...unseen]).some(([, each]) => each === key);
  if (isOutdated || (owners.get(key) ?? own) !== own) throw new Refusal('conflict');
  owners.set(key, own);
  own.writes.push(step);
  dirty.push(step);
}

/** A forked snapshot lacks some recent commits, and all that depend on those. */
function snapshotFor(concurrency: Concurrency, own: Transaction): Transaction[] {
  if (concurrency !== 'forked-snapshots') return [...commits];
  const hiddenKeys = new Set<string>();
  return commits.filter(({ startMs, keys, writes }) => {
    const isHidden =
      !keys.isDisjointFrom(hiddenKeys) ||
      (own.startMs - startMs < 2 * pastMsMax && randomInt(5) < 2);
    if (isHidden) for (const [, key] of writes) hiddenKeys.add(key);
    return !isHidden;
  });
}
