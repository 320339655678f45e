/**
 * Checks what `get`, `put` and `compare-and-set` return, without faults and with one client. Wrong
 * values here would make a run accuse the system of a bug in its client.
 */
import { register } from '../../../workloads/register.ts';
import { isMisdirected, isTimeout } from '../../../checkers/availability/error-classes.ts';
import { once } from '../../core/generator/operations.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { seededRandom } from '../../core/random.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import { shown } from '../../core/text/shown.ts';
import { bindCalls } from '../clients/session-calls.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { firstOperationSeconds, firstSuccessSeconds } from '../phases/first-operation.ts';
import { failureText } from './call-problem.ts';
import { type TryoutCaller, openCaller, performAt } from './caller.ts';
import { succeedsWithin } from './poll.ts';
import { TryoutProblem } from './stage.ts';

/** Above the keys of all workloads in a tryout. */
const sampleKey = 900_001;
const missingKey = 900_002;
const missingKeySeconds = 1;
/** A client may throw for a key that has not reached its node yet. */
const failedReadsMax = 5;

export const notJoinedHint =
  'check that `command` or `environment` gives each node its peers by name, at the ports in `ports.peers`, or join them in `setUp`';

export const hasRegisters = ({ resolved }: ActiveRun): boolean =>
  bindCalls(register, resolved.system) !== undefined;

/** It differs between tryouts, so that the data of an earlier one cannot be mistaken for it. */
const sampleValueOf = ({ plan }: ActiveRun): number =>
  seededRandom(plan.seed).fork('tryout').integer(1000, 999_999);

/** Writes the sample, and reads it through every node. Resolves to warnings. */
export async function checkRegisters(run: ActiveRun): Promise<string[]> {
  await using caller = openCaller(run, register, 'values');
  const value = sampleValueOf(run);
  const write = { f: 'write', key: sampleKey, value };
  const writer = await firstToServe(caller, write, ({ type }) => type === 'ok');
  if (writer === undefined)
    throw new TryoutProblem(
      `put of a new key ${lastFailure(caller, 'put')}`,
      'check `put` in `connect`',
    );
  const nodes = new Set([writer, ...clientNodes(run.cluster.topology)]);
  const warnings: string[] = [];
  const readers: NodeId[] = [];
  for (const node of nodes) {
    const read = await readBack(caller, node, writer, value);
    if (read.type === 'ok') readers.push(node);
    else if (!isMisdirected(read))
      warnings.push(
        `get at ${node} ${lastFailure(caller, 'get')}; if only the leader serves clients, throw new SessionError('not-leader') (docs/guides/clients.md)`,
      );
  }
  await checkMissingKey(caller, readers[0] ?? writer);
  if (run.resolved.system.offers.includes('compare-and-set'))
    warnings.push(...(await checkComparison(caller, writer, value)));
  return warnings;
}

/** Whether a node still has the sample of `checkRegisters`. Undefined if none serves a read. */
export async function hasSample(run: ActiveRun): Promise<boolean | undefined> {
  await using caller = openCaller(run, register, 'sample');
  let found: boolean | undefined;
  await firstToServe(caller, readOf(sampleKey), ({ type, value }) => {
    if (type === 'ok') found = value === sampleValueOf(run);
    return type === 'ok';
  });
  return found;
}

const readOf = (key: number): OperationSpec => ({ f: 'read', key, value: null });

const performOne = async (
  caller: TryoutCaller,
  node: NodeId,
  operation: OperationSpec,
): Promise<Entry> => (await performAt(caller, node, once(operation)))[0]!;

async function firstToServe(
  caller: TryoutCaller,
  operation: OperationSpec,
  isServed: (completion: Entry) => boolean,
): Promise<NodeId | undefined> {
  const nodes = clientNodes(caller.cluster.topology);
  let index = -1;
  const wasServed = await succeedsWithin(caller, firstSuccessSeconds(caller), async () => {
    index = (index + 1) % nodes.length;
    return isServed(await performOne(caller, nodes[index]!, operation));
  });
  return wasServed ? nodes[index] : undefined;
}

function lastFailure({ calls, plan }: TryoutCaller, call: string): string {
  const connecting = calls.latest.get('connect');
  const attempt = connecting?.state === 'returned' ? calls.latest.get(call) : connecting;
  return failureText(attempt, plan);
}

/** Waits for the value to reach the node, which may lag. A failed read is left to the caller. */
async function readBack(
  caller: TryoutCaller,
  node: NodeId,
  writer: NodeId,
  value: number,
): Promise<Entry> {
  const seconds = firstOperationSeconds(caller.plan);
  let read!: Entry;
  let failures = 0;
  await succeedsWithin(caller, seconds, async () => {
    read = await performOne(caller, node, readOf(sampleKey));
    if (read.type === 'ok') return String(read.value).includes(String(value));
    failures += 1;
    return isMisdirected(read) || isTimeout(read) || failures >= failedReadsMax;
  });
  if (read.type !== 'ok' || read.value === value) return read;
  if (read.value === String(value))
    throw new TryoutProblem(
      `get returned the string "${value}" after put wrote the number ${value}`,
      '`get` in `connect` must return the type that `put` was given: store JSON, and parse it',
    );
  if (node === writer)
    throw new TryoutProblem(
      `get at ${node} returned ${shown(read.value)} after put wrote ${value}`,
      'check that `put` in `connect` throws unless the server accepts the write, and that `get` returns only the value',
      node,
    );
  throw new TryoutProblem(
    `the nodes do not seem to form a cluster: ${seconds} s after put wrote ${value} at ${writer}, get at ${node} returned ${shown(read.value)}`,
    notJoinedHint,
    node,
  );
}

async function checkMissingKey(caller: TryoutCaller, node: NodeId): Promise<void> {
  let read!: Entry;
  await succeedsWithin(caller, missingKeySeconds, async () => {
    read = await performOne(caller, node, readOf(missingKey));
    return read.type === 'ok';
  });
  if (read.type === 'ok' && read.value === null) return;
  const result = read.type === 'ok' ? `returned ${shown(read.value)}` : lastFailure(caller, 'get');
  throw new TryoutProblem(
    `get of a key that was never written ${result}`,
    '`get` in `connect` must return null for a missing key',
  );
}

/** Both comparisons write the value that the key has, so that the sample stays. */
async function checkComparison(
  caller: TryoutCaller,
  node: NodeId,
  value: number,
): Promise<string[]> {
  const call = 'compare-and-set';
  const hint = `\`${call}\` in \`connect\` must return whether the key had the expected value`;
  for (const expected of [value, value + 1]) {
    const operation = { f: call, key: sampleKey, value: [expected, value] };
    const { type } = await performOne(caller, node, operation);
    const subject = `${call} that expected ${expected} of a key with ${value}`;
    if (type === 'info') return [`${subject} ${lastFailure(caller, call)}; ${hint}`];
    const hasReturned = caller.calls.latest.get(call)?.state === 'returned';
    if (hasReturned && (type === 'ok') !== (expected === value))
      throw new TryoutProblem(`${subject} returned ${type === 'ok'}`, hint);
  }
  return [];
}
