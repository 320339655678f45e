/** The protocol readers, on any chunks and on damaged bytes. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { conversations } from '../../src/wire/taps/conversations.fixture.ts';
import { binaryLiteral } from '../../src/wire/protocols/postgres/values.ts';
import { byte, readAll } from '../../src/wire/taps/readers.fixture.ts';
import { fuzz } from './fuzzing.ts';

const conversation = fc.constantFrom(
  ...conversations.filter(({ lines }) => lines[0]!.includes('→')),
);
const sizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1 });
const change = fc.record({
  turn: fc.nat(),
  side: fc.nat(1),
  at: fc.nat(),
  bytes: fc.oneof(
    fc.nat(255).map(byte),
    fc.constantFrom('', '\0', '-', '\r\n', '999999999', '\xff\xff\xff\xff', '\x7f\xff'),
  ),
  overwrites: fc.boolean(),
});

test('a conversation reads the same in any chunks', () =>
  fuzz(1000, [conversation, sizes], ({ turns }, chunks) => {
    expect(readAll(turns, chunks)).toEqual(readAll(turns));
  }));

test('damaged bytes throw nothing, read the same in any chunks, and end the reading at most once', () =>
  fuzz(
    5000,
    [conversation, fc.array(change, { minLength: 1, maxLength: 3 }), sizes],
    ({ turns }, changes, chunks) => {
      const damaged = turns.map((turn): [string, string] => [...turn]);
      for (const { turn, side, at, bytes, overwrites } of changes) {
        const sides = damaged[turn % damaged.length]!;
        const start = at % (sides[side]!.length + 1);
        sides[side] =
          sides[side]!.slice(0, start) +
          bytes +
          sides[side]!.slice(start + (overwrites ? bytes.length : 1));
      }
      const { lines } = readAll(damaged);
      expect(readAll(damaged, chunks).lines).toEqual(lines);
      expect(lines.length).toBeLessThan(50);
      expect(lines.slice(0, -1).filter((line) => line.startsWith('unread'))).toEqual([]);
    },
  ));

test('any binary value gives one short literal', () => {
  const type = fc.constantFrom(
    16,
    17,
    20,
    700,
    701,
    1007,
    1082,
    1083,
    1184,
    1186,
    1700,
    2950,
    3802,
  );
  const words = fc.array(fc.oneof(fc.nat(2), fc.nat(4), fc.integer(), type), { maxLength: 12 });
  return fuzz(3000, [type, words], (oid, all) => {
    const literal = binaryLiteral(oid, Buffer.from(Int32Array.from(all).buffer).swap32());
    expect(literal).toMatch(/^(?:[-\d.]{1,82}|true|false|\(\d+ bytes\)|'(?:[^']|''){0,251}')$/);
  });
});
