import { isDeepStrictEqual } from 'node:util';
import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { jsonCopy } from './json-copy.ts';

/** The reference implementation. */
const byJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

/** The copy, or the class of the error. A typed array may have BigInts, which JSON refuses. */
function outcomeOf(copy: (value: unknown) => unknown, value: unknown): unknown {
  try {
    return copy(value);
  } catch (thrown) {
    return (thrown as Error).constructor;
  }
}

/** Any value that code may put into a frame, including ones that JSON cannot express. */
const anything = fc.anything({
  withDate: true,
  withNullPrototype: true,
  withSparseArray: true,
  withTypedArray: true,
  key: fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', 'length')),
});

describe('a JSON copy', () => {
  test.prop([anything])('equals what JSON gives', (value) => {
    const frame = { kind: 'frame', value };
    expect(isDeepStrictEqual(outcomeOf(jsonCopy, frame), outcomeOf(byJson, frame))).toBe(true);
  });

  test.each([
    [-0],
    [Number.NaN],
    [Number.NEGATIVE_INFINITY],
    [[undefined, () => {}, Symbol('s')]],
    // oxlint-disable-next-line no-sparse-arrays
    [[1, , 3]],
    [{ left: undefined, out: () => {} }],
    [JSON.parse('{"__proto__":{"polluted":true}}') as object],
    [{ toJSON: () => ({ said: 'otherwise' }) }],
    [{ toJSON: () => undefined }],
    [{ toJSON: 'a field like any other' }],
    ['\u{d800} alone'],
  ])('equals what JSON gives for %o', (value) => {
    expect(jsonCopy({ value })).toStrictEqual(byJson({ value }));
  });

  test('shares nothing with the original', () => {
    const sent = { kind: 'frame', list: [{ n: 1 }] };
    const copied = jsonCopy(sent);
    sent.list[0]!.n = 2;
    sent.list.push({ n: 3 });
    expect(copied).toEqual({ kind: 'frame', list: [{ n: 1 }] });
  });

  test('cannot pollute a prototype', () => {
    const copied = jsonCopy(JSON.parse('{"__proto__":{"polluted":true}}') as object);
    expect('polluted' in copied).toBe(false);
    expect(Object.keys(copied)).toEqual(['__proto__']);
  });

  test('throws where JSON throws', () => {
    expect(() => byJson({ n: 1n })).toThrow(TypeError);
    expect(() => jsonCopy({ n: 1n })).toThrow(TypeError);
  });
});
