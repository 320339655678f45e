import { deflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { RegisterCalls } from '../../../workloads/register-calls.ts';
import {
  damagedNumber,
  padValue,
  parseStoredJson,
  storedNumber,
} from '../../core/data/padded-value.ts';
import type { Value } from '../../core/seams/system.ts';
import type { TrueTimeNs } from '../../core/time.ts';
import { decodeValue, encodeValue } from '../store-clients/stored-value.ts';
import { ValuePadding } from './value-padding.ts';

const { signal } = new AbortController();

function paddedStore() {
  const values = new Map<string, Value>();
  const session: RegisterCalls = {
    get: async (key) => values.get(key) ?? null,
    put: async (key, value) => void values.set(key, value),
    'compare-and-set': async (key, from, to) => values.get(key) === from && !!values.set(key, to),
  };
  const padding = new ValuePadding('1', { now: () => 0 as TrueTimeNs }, 3000);
  return { values, padding, calls: padding.wrap(session) as RegisterCalls };
}

test('a rationed number of values is stored large, and all are compared and read small', async () => {
  const { values, padding, calls } = paddedStore();
  const lengths: number[] = [];
  await calls.put('k', 0, signal);
  for (let value = 1; value < 300; value++) {
    if (value === 200) padding.burst();
    expect(await calls['compare-and-set']('k', value - 1, value, signal)).toBe(true);
    expect(await calls.get('k', signal)).toBe(value);
    lengths.push(String(values.get('k')).length);
  }
  expect(lengths.slice(100).filter((length) => length > 512)).toHaveLength(16);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(3000);
});

const whole = String(padValue('k', 7, 2000));
const zeros = '\0'.repeat(512);

test('a padded value does not compress into a sector', () => {
  expect(deflateSync(whole).length).toBeGreaterThan(1400);
  expect(storedNumber('k', whole)).toBe(7);
});

test.each([
  ['7, cut at byte 512 of 2000', whole.slice(0, 512)],
  ['7, zeroed at byte 512 of 2000', whole.slice(0, 512) + zeros + whole.slice(1024)],
  ['7, changed at byte 11 of 2000', String(padValue('other', 7, 2000))],
  ['2000 damaged bytes', zeros + whole.slice(512)],
])('a damaged value is read as "%s"', async (description, stored) => {
  const { values, calls } = paddedStore();
  values.set('k', parseStoredJson(`"${stored}"`) as Value);
  expect(await calls.get('k', signal)).toBe(description);
  expect(storedNumber('k', stored)).toBe(damagedNumber);
});

test('an HTTP client does not take a damaged value for an error message', () => {
  const stored = `${zeros}err${encodeValue(whole).slice(515)}`;
  expect(decodeValue(stored, true)).toBe(stored);
});
