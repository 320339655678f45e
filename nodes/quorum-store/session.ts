/** A client's session with one node of the quorum store. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { CausalCalls } from '../../workloads/causal.ts';
import type { RegisterCalls } from '../../workloads/register-calls.ts';
import type { SetCalls } from '../../workloads/set.ts';
import type { SiblingCalls, SiblingValues } from '../../workloads/siblings.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession } from '../kit/session.ts';
import type { VersionVector } from '../patterns/version-vector/version-vector.ts';
import type { StoreCall } from './messages.ts';
import type { Stamped } from './versions.ts';

export type QuorumStoreSession = Pick<RegisterCalls, 'get' | 'put'> &
  SetCalls &
  CausalCalls &
  Required<SiblingCalls> & { isOpen(): boolean; close(): Promise<void> };

/** Resolves when the node has sent its welcome; rejects with `not-connected`. */
export async function openSession(env: ClientEnv, client: string): Promise<QuorumStoreSession> {
  const { request, isOpen, close } = await openRequestSession<StoreCall>(env, client);
  const stamped = async (call: StoreCall, signal: AbortSignal): Promise<Stamped> => {
    const result = await request(call, signal);
    if (typeof result === 'object' && result !== null && 'time' in result) return result as Stamped;
    throw new SessionError('bad-answer', `a register is ${JSON.stringify(result)}`);
  };
  const writeSibling = async (
    key: string,
    value: number | null,
    context: unknown,
    signal: AbortSignal,
  ): Promise<void> => {
    const seen = (context ?? {}) as VersionVector;
    await request({ call: 'write-sibling', key, value, seen }, signal);
  };
  return {
    get: async (key, signal) => (await stamped({ call: 'get', key }, signal)).value,
    async put(key, value, signal) {
      await stamped({ call: 'put', key, value }, signal);
    },
    async 'get-with-time'(key, signal) {
      const { value, time } = await stamped({ call: 'get', key }, signal);
      return [value, time];
    },
    'put-with-time': async (key, value, signal) =>
      (await stamped({ call: 'put', key, value }, signal)).time,
    async 'add-to-set'(key, element, signal) {
      await request({ call: 'add-to-set', key, value: element }, signal);
    },
    'read-set': async (key, signal) =>
      (await request({ call: 'read-set', key }, signal)) as readonly number[],
    'read-siblings': async (key, signal) =>
      (await request({ call: 'read-siblings', key }, signal)) as SiblingValues,
    'write-sibling': writeSibling,
    'delete-siblings': (key, context, signal) => writeSibling(key, null, context, signal),
    isOpen,
    close,
  };
}
