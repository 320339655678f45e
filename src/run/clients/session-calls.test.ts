import { describe, expect, test } from 'vitest';
import { set } from '../../../workloads/set.ts';
import { registerCalls, type RegisterCalls } from '../../../workloads/register-calls.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import { builtIn } from '../plan/definitions.ts';
import { checkedCalls, bindCalls } from './session-calls.ts';

const { signal } = new AbortController();
const calls = (session: object) => checkedCalls('my-kv', session, registerCalls) as RegisterCalls;
const complete = {
  get: async (key: string) => `${key}!`,
  put: async () => {},
  'compare-and-set': async (_: string, from: unknown, to: unknown) => from === to,
};

describe('a call', () => {
  test('returns what the session returns', async () => {
    const session = calls(complete);
    expect(await session.get('k', signal)).toBe('k!');
    expect(await session['compare-and-set']('k', 1, 1, signal)).toBe(true);
    expect(await session['compare-and-set']('k', 1, 2, signal)).toBe(false);
  });

  test('has the session as its this', async () => {
    const session = {
      ...complete,
      n: 7,
      async get() {
        return this.n;
      },
    };
    expect(await calls(session).get('k', signal)).toBe(7);
  });
});

describe('a call that throws', () => {
  const failing = (thrown: unknown) => {
    const fails = () => Promise.reject(thrown);
    return calls({ ...complete, get: fails, put: fails });
  };

  test('had no effect if it only reads, whatever was thrown', async () => {
    for (const thrown of [new Error('reset'), new SessionError('timeout'), 'odd'])
      await expect(failing(thrown).get('k', signal)).rejects.toMatchObject({
        code: 'read-unanswered',
      });
  });

  test('keeps an error that says more', async () => {
    const refused = new SessionError('no-leader');
    await expect(failing(refused).get('k', signal)).rejects.toBe(refused);
  });

  test('may have happened if it writes: its error is passed on', async () => {
    const reset = new Error('reset');
    await expect(failing(reset).put('k', 1, signal)).rejects.toBe(reset);
  });

  test('rejects even if it throws at once', async () => {
    const put = () => {
      throw new SessionError('not-sent');
    };
    await expect(calls({ ...complete, put }).put('k', 1, signal)).rejects.toMatchObject({
      code: 'not-sent',
    });
  });
});

describe('a mistake in the client ends the run', () => {
  test.each([
    [undefined, /^my-kv: get must return a number, a string or null, and returned undefined$/],
    [{ value: 1 }, /and returned \{"value":1\}$/],
  ])('get returns %j', async (value, sentence) => {
    const session = calls({ ...complete, get: async () => value });
    await expect(session.get('k', signal)).rejects.toMatchObject({
      code: 'harness',
      message: expect.stringMatching(sentence) as string,
    });
  });

  test('an offered call is missing', () => {
    expect(() => calls({ get: complete.get })).toThrow(
      'my-kv offers put, and its session has no such call',
    );
  });
});

describe('a workload fits a system', () => {
  const offering = (...offers: string[]) => ({ ...builtIn.systems['etcd']!, offers });

  test('that offers its own calls, and prefers them', () => {
    const fit = bindCalls(set, offering('get', 'compare-and-set', 'add-to-set', 'read-set'));
    expect(Object.keys(fit!.calls)).toEqual(['add-to-set', 'read-set']);
  });

  test('that offers the calls that can substitute them', () => {
    const fit = bindCalls(set, offering('get', 'put', 'compare-and-set', 'add-to-set'));
    expect(Object.keys(fit!.calls)).toEqual(['get', 'compare-and-set']);
  });

  test('no other', () => {
    expect(bindCalls(set, offering('get', 'read-set'))).toBeUndefined();
  });
});
