import { expect, test } from 'vitest';
import { promises, stallSecondsMax } from './promises.ts';

test('a longer election timeout allows longer stalls, and a shorter one no shorter stalls', () => {
  expect(stallSecondsMax({})).toBe(10);
  expect(stallSecondsMax({ 'election-timeout-ms-max': '5000' })).toBe(50);
  const short = { 'election-timeout-ms-min': '100', 'election-timeout-ms-max': '200' };
  expect(stallSecondsMax(short)).toBe(10);
});

test('a longer timeout of peers allows later suspicion, and a shorter one no earlier', () => {
  const withinMs = (peerTimeoutMs: string) =>
    promises({ 'peer-timeout-ms': peerTimeoutMs })['suspect-within-ms'];
  expect(withinMs('4000')).toBe('8000');
  expect(withinMs('400')).toBe('2000');
});

test('the shortest timeout of peers is the fixed one, or that of phi for regular heartbeats', () => {
  expect(promises({ 'peer-timeout-ms': '400' })['suspect-after-ms']).toBe('400');
  expect(Number(promises({ 'suspect-at-phi': '1' })['suspect-after-ms'])).toBeCloseTo(328, -1);
});

test('reads of followers may be as old as the limit says, of any age without one, and of leaders never', () => {
  const staleMsMax = (given: Record<string, string>) => promises(given)['stale-ms-max'];
  expect(staleMsMax({ reads: 'follower', 'read-stale-ms-max': '500' })).toBe('500');
  expect(staleMsMax({ reads: 'follower' })).toBe('unlimited');
  expect(staleMsMax({ 'read-stale-ms-max': '500' })).toBeUndefined();
});
