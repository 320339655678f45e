import { describe, expect, test } from 'vitest';
import { SessionError, type SessionErrorCode } from '../../src/core/model/error-registry.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import type { ClientEnv } from './node-connection.ts';
import { nodesAfter, withRetries } from './retries.ts';

const never = new AbortController().signal;

/** The outcome of a request whose attempts end like this; silence means that no reply arrives. */
async function ends(attempts: readonly ('ok' | 'silence' | SessionErrorCode)[]) {
  const settings = { members: [], bugs: [], options: {} };
  const simulation = new Simulation({ seed: 1, program: async () => {}, settings });
  const others = ['second', 'third'] as unknown as ClientEnv[];
  const asked: (ClientEnv | undefined)[] = [];
  const retries = { countMax: attempts.length - 1, afterMs: 100, others };
  const env = { after: simulation.time.after.bind(simulation.time) };
  const request = withRetries(env, retries, never, (other, signal) => {
    asked.push(other);
    const end = attempts[asked.length - 1]!;
    if (end === 'ok') return Promise.resolve('ok');
    if (end !== 'silence') return Promise.reject(new SessionError(end));
    return new Promise((_, reject) =>
      signal.addEventListener('abort', () => reject(new SessionError('aborted'))),
    );
  });
  const end = await simulation.settle(
    request.catch((thrown: SessionError) => thrown.code),
    5000,
  );
  return { end, asked };
}

describe('a request that got no reply', () => {
  test('is sent again, to one node after the other', async () => {
    expect(await ends(['silence', 'connection-lost', 'timeout', 'ok'])).toEqual({
      end: 'ok',
      asked: [undefined, 'second', 'third', undefined],
    });
  });

  test('stays unknown when every later attempt is refused', async () => {
    const { end } = await ends(['connection-lost', 'no-leader', 'not-connected']);
    expect(end).toBe('connection-lost');
  });
});

test('a request that was refused at once definitely did not happen, and is not sent again', async () => {
  expect(await ends(['queue-full', 'ok'])).toEqual({ end: 'queue-full', asked: [undefined] });
});

test('the nodes after one are all others, from the next one on', () => {
  expect(nodesAfter('b', ['a', 'b', 'c', 'd'])).toEqual(['c', 'd', 'a']);
});
