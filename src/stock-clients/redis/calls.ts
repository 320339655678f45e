/** The calls of both Redis clients. Each is one command on one key. */
import type { RegisterCalls } from '../../../workloads/register-calls.ts';
import type { SetCalls } from '../../../workloads/set.ts';
import { parseStoredJson, storedNumber } from '../../core/data/padded-value.ts';
import { messageOf } from '../../core/errors.ts';
import { SessionError, type SessionErrorCode } from '../../core/model/error-registry.ts';
import { fail, info } from '../../core/seams/client.ts';
import type { PadValue, Value } from '../../core/seams/system.ts';
import type { RedisCommand } from './connection.ts';

export const redisOffers = ['add-to-set', 'read-set', 'get', 'put', 'compare-and-set'] as const;

const compareAndSet = `if (redis.call('GET', KEYS[1]) or 'null') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return 1`;

/** `route` returns the connection to the primary of a key. */
export function redisCalls(
  route: (key: string) => Promise<RedisCommand> | RedisCommand,
  pad: PadValue | undefined,
): SetCalls & RegisterCalls {
  /** `command` has the words before the key, and `args` those after it. */
  async function call(command: readonly [string, ...string[]], name: string, ...args: string[]) {
    const key = `dsp:${name}`;
    const send = await route(key);
    try {
      return await send(...command, key, ...args);
    } catch (error) {
      throw classifyRedisError(error);
    }
  }
  return {
    'add-to-set': async (set, element) =>
      void (await call(['SADD'], set, String(pad?.(set, element) ?? element))),
    'read-set': async (set) =>
      ((await call(['SMEMBERS'], set)) as string[]).map((stored) => storedNumber(set, stored)),
    get: async (key) => parseStoredJson(((await call(['GET'], key)) as string) ?? 'null') as Value,
    put: async (key, value) => void (await call(['SET'], key, JSON.stringify(value))),
    async 'compare-and-set'(key, from, to) {
      const values = [JSON.stringify(from), JSON.stringify(to)];
      return (await call(['EVAL', compareAndSet, '1'], key, ...values)) === 1;
    },
  };
}

/** The server sends these instead of running the command (`processCommand` in server.c). */
const unavailable = new Map<string, SessionErrorCode>([
  ['READONLY', 'no-leader'],
  ['MASTERDOWN', 'no-leader'],
  ['LOADING', 'no-leader'],
  ['MOVED', 'partition-moving'],
  ['ASK', 'partition-moving'],
  ['TRYAGAIN', 'partition-moving'],
  ['CLUSTERDOWN', 'no-quorum'],
  ['NOREPLICAS', 'no-quorum'],
]);
const refusals = new Set(['OOM', 'MISCONF', 'BUSY', 'NOAUTH', 'NOPERM']);

export function classifyRedisError(error: unknown): Error {
  if (error instanceof SessionError) return error;
  const message = messageOf(error);
  const [word = ''] = message.split(' ');
  const code = unavailable.get(word);
  if (code !== undefined) return new SessionError(code, message);
  return refusals.has(word) ? fail(message) : info(message);
}
