/**
 * A replicated store with the calls of every workload. Without traits it keeps every promise: each
 * call goes through the log, and is answered from the state of the node that was asked.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { openJournal } from '../shared/journal.ts';
import { watchPeers } from './detector.ts';
import { transactWith } from './isolation.ts';
import { isRead, type Command } from './machine/machine.ts';
import { Replica, self } from './replica.ts';
import { Caller, listen, Refusal } from './rpc.ts';
import { traits } from './traits.ts';
import { View } from './view.ts';

const current = new View();
const lagging = new View();
const waiting = new Map<string, (result: unknown) => void>();
const replica = new Replica(onCommit);
const suspectedNodes = watchPeers();
let requests = 0;

const isCatchingUp = (): boolean =>
  replica.hasRestarted && traits.catchUpMs !== undefined && replica.leader !== self;

function onCommit(): void {
  if (!isCatchingUp()) applyUpTo(replica.committed);
}

function applyUpTo(length: number): void {
  const { entries } = replica.log;
  current.advance(entries, length, (command) => {
    const result = current.machine.perform(command);
    waiting.get(command.id)?.(result);
  });
  if (traits.lagMs === undefined) return;
  const isSkipping = traits.skipsWrites && self === 'n3';
  const apply = (command: Command, index: number): unknown =>
    (isSkipping && index % 3 === 0) || lagging.machine.perform(command);
  setTimeout(() => lagging.advance(entries, length, apply), traits.lagMs);
}

async function throughLog(call: string, args: Command['args']): Promise<unknown> {
  const id = randomBytes(6).toString('hex');
  const { promise, resolve, reject } = Promise.withResolvers();
  waiting.set(id, resolve);
  const timer = setTimeout(() => reject(new Refusal('timeout')), 900);
  try {
    return (await Promise.all([promise, replica.propose({ id, call, args, atMs: 0 })]))[0];
  } finally {
    clearTimeout(timer);
    waiting.delete(id);
  }
}

/** Clients then do not notice a node that is behind. */
async function askLeader(command: Command): Promise<unknown> {
  if (replica.leader === undefined) throw new Refusal('no-leader');
  const caller = new Caller(replica.leader, 9002);
  return caller.call(command, 900).finally(() => caller.close());
}

function readLocally(command: Command): unknown {
  if (Date.now() - replica.currentAtMs > (traits.freshMs ?? Infinity))
    throw new Refusal('no-leader');
  const isCurrent = traits.flickers ? requests % 2 === 0 : self !== (traits.laggard ?? self);
  return (isCurrent || traits.lagMs === 0 ? current : lagging).machine.perform(command);
}

async function perform(command: Command): Promise<unknown> {
  const { call, args } = command;
  if (call === 'status')
    return { leader: replica.leader, generation: replica.log.term, highWaterMark: current.applied };
  requests += 1;
  if (requests % (traits.failsOneIn ?? Infinity) === 0) throw new Refusal('queue-full');
  if (traits.slowMs && requests % 20 === 0) await sleep(traits.slowMs);
  if (call === 'suspected-nodes') return suspectedNodes();
  if (traits.concurrency) return transactWith(traits.concurrency, command);
  if (isCatchingUp()) return askLeader(command);
  // A leader hears from no other that it is up to date.
  const isLocal = traits.lagMs !== undefined && !(traits.freshMs && replica.leader === self);
  const isDue = performance.now() >= (traits.lagsAfterMs ?? 0);
  if (isLocal && isDue && isRead(call)) return readLocally(command);
  const result = await throughLog(call, args);
  if (result instanceof Refusal) throw result;
  if (traits.acknowledgeMs) await sleep(traits.acknowledgeMs);
  return result;
}

function expireOnSkew(skewMsMax: number): void {
  const offsetMs = Date.now() - performance.now();
  const timer = setInterval(() => {
    if (Math.abs(Date.now() - performance.now() - offsetMs) <= skewMsMax) return;
    if (traits.exitsOnSkew) process.exit(7);
    clearInterval(timer);
    throughLog('expire', []).catch(() => {});
  }, 100);
}

function panicAfterPause(): void {
  let lastMs = performance.now();
  setInterval(() => {
    if (performance.now() - lastMs > 1500)
      console.error('panic: the lease is negative [recovered]');
    lastMs = performance.now();
  }, 100);
}

if (traits.panicsAfterPause) panicAfterPause();
if (traits.startsMax !== undefined) {
  const starts = openJournal<number>('starts');
  if (starts.records.length >= traits.startsMax) throw new Error('cannot read the data folder');
  starts.append(1);
}
if (traits.skewMsMax !== undefined) expireOnSkew(traits.skewMsMax);
if (replica.hasRestarted && traits.catchUpMs !== undefined)
  setInterval(() => applyUpTo(Math.min(replica.committed, current.applied + 1)), traits.catchUpMs);
listen(8080, perform);
listen(9002, perform);
