import { describe, expect, test } from 'vitest';
import { replicatedLog } from '../../../nodes/replicated-log/system.ts';
import type { System } from '../../core/seams/system.ts';
import { hostClock } from '../../core/time.ts';
import { setUpSystem } from './set-up-system.ts';

const clientAddresses = { n1: { host: '127.0.0.1', port: 1, others: {} } };
const never = new AbortController().signal;

const run = (setUp: System['setUp'], signal = never, readyTimeoutMs = 60_000) =>
  setUpSystem(
    { clientAddresses, clock: hostClock },
    {
      system: { ...replicatedLog, name: 'my-kv', ...(setUp === undefined ? {} : { setUp }) },
      options: { topic: 't' },
      readyTimeoutMs,
    },
    signal,
  );

describe('a new cluster', () => {
  test('is set up with the addresses of its nodes and the options of the run', async () => {
    const calls: unknown[] = [];
    await run(async (nodes, { options }) => void calls.push(nodes, options));
    expect(calls).toEqual([clientAddresses, { topic: 't' }]);
  });

  test('is set up again until it has a leader', async () => {
    const errors = [new TypeError('fetch failed', { cause: new Error('other side closed') })];
    let attempts = 0;
    await run(async () => {
      attempts += 1;
      if (errors.length > 0) throw errors.pop()!;
    });
    expect(attempts).toBe(2);
  });

  test('needs no set-up', async () => {
    await expect(run(undefined)).resolves.toBeUndefined();
  });
});

describe('a set-up that fails is an error of the environment', () => {
  test('that begins with what was thrown, and with its cause where it has one', async () => {
    const cause = new Error('connect ECONNREFUSED 127.0.0.1:1');
    await expect(
      run(() => Promise.reject(new TypeError('fetch failed', { cause })), never, 5),
    ).rejects.toMatchObject({
      code: 'environment',
      message: '"connect ECONNREFUSED 127.0.0.1:1" was thrown by setUp of my-kv',
    });
  });

  test('after one attempt if its code has a bug', async () => {
    let attempts = 0;
    const setUp = () => Promise.reject(new TypeError(`f${(attempts += 1)} is not a function`));
    await expect(run(setUp)).rejects.toThrow('"f1 is not a function" was thrown');
    expect(attempts).toBe(1);
  });

  test('that begins with the first error if a retry fails differently', async () => {
    const errors = [new Error('no leader'), new TypeError('the table exists')];
    await expect(run(() => Promise.reject(errors.shift()!))).rejects.toThrow(
      '"no leader" was thrown by setUp of my-kv; its retries threw "the table exists"',
    );
  });

  test('also when it does not end, whether or not it listens to its signal', async () => {
    await expect(run(() => new Promise(() => {}), never, 5)).rejects.toMatchObject({
      code: 'environment',
      message: 'setUp of my-kv did not end within 5 ms',
    });
  });

  test('but not when the run is interrupted', async () => {
    const interrupted = new AbortController();
    const reason = new Error('interrupted');
    const setUp = () => new Promise<void>(() => interrupted.abort(reason));
    await expect(run(setUp, interrupted.signal)).rejects.toBe(reason);
  });
});
