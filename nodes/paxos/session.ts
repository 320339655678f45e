/** A client's session with one node of the registers. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession } from '../kit/session.ts';
import { isValue } from '../kit/values.ts';
import type { RegisterCall } from './registers.ts';

/** Resolves when the node has sent its welcome; rejects with `not-connected`. */
export async function openPaxosSession(env: ClientEnv, client: string): Promise<RegisterSession> {
  const { request, isOpen, close } = await openRequestSession<RegisterCall>(env, client);
  return {
    async get(key, signal) {
      const value = await request({ call: 'get', key }, signal);
      if (isValue(value)) return value;
      throw new SessionError('bad-answer', `the value of a key is ${JSON.stringify(value)}`);
    },
    async put(key, value, signal) {
      await request({ call: 'put', key, value }, signal);
    },
    'compare-and-set': async (key, from, to, signal) =>
      (await request({ call: 'compare-and-set', key, from, to }, signal)) === true,
    isOpen,
    close,
  };
}
