/** A client's session with one node of the partitioned store. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { LeaveCall, Value } from '../../src/core/seams/system.ts';
import type { CausalCalls } from '../../workloads/causal.ts';
import type { ExternalCalls } from '../../workloads/external.ts';
import type { RegisterCalls } from '../../workloads/register-calls.ts';
import type { ScanCalls, ScannedRow } from '../../workloads/scan.ts';
import type { SnapshotCalls } from '../../workloads/snapshot.ts';
import type { Step as AskedStep } from '../../workloads/transactions.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession } from '../kit/session.ts';
import { servingNode } from './layout.ts';
import type { Scanned, TimedValue, StoreCall, TransactionResult } from './messages.ts';
import type { TransactionStep } from './steps.ts';

export type PartitionedStoreSession = RegisterCalls &
  CausalCalls &
  SnapshotCalls &
  ExternalCalls &
  ScanCalls &
  LeaveCall & {
    isOpen(): boolean;
    readonly answeredBy: string | undefined;
    close(): Promise<void>;
  };

/** The client's node, and connections to all nodes. */
export interface ClusterContext {
  readonly node: NodeId;
  readonly members: readonly NodeId[];
  readonly envOf: (node: NodeId) => ClientEnv;
}

/**
 * Opens a session for a client that is assigned to `node`. The core nodes, which only run
 * consensus, serve no clients, so a client of one is connected to a data node instead. Its
 * `leave-cluster` is refused, because it would make that data node leave.
 */
export async function openClusterSession(
  client: string,
  { node, members, envOf }: ClusterContext,
): Promise<PartitionedStoreSession> {
  const serving = servingNode(node, members);
  const session = await openSession(envOf(serving), client);
  if (serving === node) return session;
  const refuse = (): Promise<never> =>
    Promise.reject(new SessionError('bad-request', `${node} is of the core, which no node leaves`));
  return { ...session, answeredBy: serving, 'leave-cluster': refuse };
}

/** Resolves when the node has sent its welcome; rejects with `not-connected`. */
export async function openSession(
  env: ClientEnv,
  client: string,
): Promise<PartitionedStoreSession> {
  const { request, answeredBy, isOpen, close } = await openRequestSession<StoreCall>(env, client);
  const resultOf = async (call: StoreCall, signal: AbortSignal): Promise<TransactionResult> => {
    const result = await request(call, signal);
    if (typeof result === 'object' && result !== null && 'seen' in result)
      return result as TransactionResult;
    throw new SessionError('bad-answer', `a transaction is ${JSON.stringify(result)}`);
  };
  /** Returns the key's value and write time before the step, and in `at` the transaction's time. */
  const transactOne = async (
    step: TransactionStep,
    signal: AbortSignal,
  ): Promise<TimedValue & { at: number }> => {
    const { time, seen } = await resultOf({ call: 'transact', steps: [step] }, signal);
    return { ...seen[0]!, at: time };
  };
  return {
    get: async (key, signal) => (await transactOne(['r', key], signal)).value as Value,
    async put(key, value, signal) {
      await transactOne(['w', key, value], signal);
    },
    'compare-and-set': async (key, from, to, signal) =>
      (await transactOne(['swap', key, from, to], signal)).value === from,
    async 'get-with-time'(key, signal) {
      const { value, time } = await transactOne(['r', key], signal);
      return [value as Value, time];
    },
    'put-with-time': async (key, value, signal) =>
      (await transactOne(['w', key, value], signal)).at,
    async transact(steps, signal) {
      const { seen } = await resultOf(
        { call: 'transact', steps: steps as readonly TransactionStep[] },
        signal,
      );
      return withReads(steps, seen);
    },
    async 'transact-with-time'(steps, signal) {
      const isRead = steps.every(([kind]) => kind === 'r');
      const { time, seen } = await resultOf(
        isRead
          ? { call: 'read-snapshot', keys: steps.map(([, key]) => key), at: null }
          : { call: 'transact', steps: steps as readonly TransactionStep[] },
        signal,
      );
      return { time, steps: withReads(steps, seen) };
    },
    async 'read-snapshot'(keys, at, signal) {
      const { time, seen } = await resultOf({ call: 'read-snapshot', keys, at }, signal);
      return { time, values: seen.map(({ value }) => value as Value) };
    },
    async scan(from, to, signal) {
      const result = await request({ call: 'scan', from, to }, signal);
      return (result as Scanned).rows as readonly ScannedRow[];
    },
    'leave-cluster': async (signal) => void (await request({ call: 'leave-cluster' }, signal)),
    answeredBy: answeredBy(),
    isOpen,
    close,
  };
}

/** The steps of a transaction, with the values that its reads returned. */
const withReads = (
  steps: readonly AskedStep[],
  seen: readonly TimedValue[],
): readonly AskedStep[] =>
  steps.map((step, index) => (step[0] === 'r' ? ['r', step[1], seen[index]!.value] : step));
