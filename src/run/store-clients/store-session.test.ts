import { expect, test } from 'vitest';
import { classify } from '../../core/model/error-registry.ts';
import { storeConnector } from './store-session.ts';

const { signal } = new AbortController();

/** A put has two requests. The store replies with these bodies in turn. */
const sessionWith = (...bodies: string[]) =>
  storeConnector<[]>(
    { put: (send) => send().then(() => send()), get: (send) => send(), notLeader: /^follower$/ },
    () => ({
      send() {
        const body = bodies.shift()!;
        return Promise.resolve({ isSuccess: true, text: body, body });
      },
      close() {},
    }),
  )({ host: '127.0.0.1', port: 1 });

async function secondRead(key: string, body: string): Promise<unknown> {
  const session = await sessionWith('', '', '7', body);
  await session.put('a', 7, signal);
  await session.get('a', signal);
  return await session.get(key, signal);
}

test.each([
  ['', null],
  ['7\0\0', '7\0\0'],
  ['garbage', 'garbage'],
])('once reads work, the checkers get %j as %j', async (body, value) => {
  expect(await secondRead('a', body)).toBe(value);
});

test.each([
  ['a', 'please come back'],
  ['a', 'BUSY'],
  ['a', 'n2:8080'],
  ['unwritten', '(nil)'],
])('a read of %s that gets the message %j accuses no store', async (key, body) => {
  await expect(secondRead(key, body)).rejects.toMatchObject({ code: 'usage' });
});

test.each([
  [['follower'], 'fail'],
  [['', 'follower'], 'info'],
])('a put with the replies %j is %s', async (bodies, type) => {
  const session = await sessionWith(...bodies);
  expect(await session.put('a', 7, signal).then(() => ({}), classify)).toMatchObject({ type });
});
