/** Which commands give the entries of a cache a lifetime. */
import { expect, test } from 'vitest';
import type { Exchange } from '../../../core/model/exchange.ts';
import { CacheLifetimes } from './cache-lifetimes.ts';

const command = (text: string): Exchange => ({ protocol: 'redis', to: 'cache', text }) as Exchange;

test.each([
  [[`SET user:1 '{"a": 1}' EX 60`], 60],
  [['SET user:1 a PX 1500 NX'], 2],
  [['SETEX user:1 30 a'], 30],
  [['SET user:1 a', 'EXPIRE user:1 10'], 10],
  [['SETEX user:1 30 a', 'SET user:1 b'], Infinity],
  [['SETEX session:1 30 a'], Infinity],
])('after %j, an entry of another user lives %d s', (texts, seconds) => {
  const lifetimes = new CacheLifetimes();
  for (const text of texts) lifetimes.noteCommand(command(text));
  expect(lifetimes.secondsOf(command('GET user:2'))).toBe(seconds);
});
