import { describe, expect, test } from 'vitest';
import { keyLengthMax, valueLengthMax } from '../kit/values.ts';
import { encodeFrame } from '../sdk/frames.ts';
import type { Frame } from '../sdk/network.ts';
import { readOptions } from './options.ts';
import { readCall } from './read-call.ts';

describe('a call of the store', () => {
  test.each([
    { call: 'get', key: 'a' },
    { call: 'put', key: 'a', value: 1 },
    { call: 'put', key: '', value: null },
    { call: 'compare-and-set', key: 'a', from: null, to: 'x' },
    { call: 'add', key: 'a', amount: -1 },
  ])('is read with its arguments: $call', (call) => {
    expect(readCall(call)).toEqual(call);
  });

  test('is read without what does not belong to it', () => {
    expect(readCall({ call: 'get', key: 'a', value: 1 })).toEqual({ call: 'get', key: 'a' });
  });

  test.each([
    ['an unknown call', { call: 'drop', key: 'a' }],
    ['no call', { key: 'a' }],
    ['no key', { call: 'get' }],
    ['a key that is not text', { call: 'get', key: 1 }],
    ['a key that is too long', { call: 'get', key: 'k'.repeat(keyLengthMax + 1) }],
    ['no value', { call: 'put', key: 'a' }],
    ['a value that the store cannot hold', { call: 'put', key: 'a', value: { a: 1 } }],
    ['a value that is too long', { call: 'put', key: 'a', value: 'v'.repeat(valueLengthMax + 1) }],
    ['an amount that is not whole', { call: 'add', key: 'a', amount: 0.5 }],
    ['half a comparison', { call: 'compare-and-set', key: 'a', from: 1 }],
  ])('is refused with %s', (_, fields) => {
    expect(readCall(fields)).toBeUndefined();
  });
});

test('the largest requests that a client may send fit into one batch', () => {
  const key = '\0'.repeat(keyLengthMax);
  const value = '\0'.repeat(valueLengthMax);
  const call = { call: 'compare-and-set', key, from: value, to: value };
  expect(readCall(call)).toEqual(call);
  const { 'request-batch-max': size } = readOptions({});
  const requests = Array.from({ length: size }, () => ({ client: 'c', number: 1, ...call }));
  expect(() => encodeFrame({ kind: 'forward', requests } as Frame)).not.toThrow();
});
