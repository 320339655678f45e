import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { DspError } from '../../core/errors.ts';
import { exactBody, parseMessage } from './message.ts';

test('ids of 64 bits that differ in their last digit stay different', () => {
  const idOf = (digits: string): unknown =>
    exactBody(
      parseMessage('n0', `{"src":"n0","dest":"c0","body":{"id":${digits},"n":1.5}}`),
      String,
    )['id'];
  expect(['9007199254740992', '9007199254740993', '7'].map(idOf)).toEqual([
    '9007199254740992',
    '9007199254740993',
    7,
  ]);
});

test('any line is a message, or is refused in one short sentence', async () => {
  const fields = fc.record(
    { src: fc.jsonValue(), dest: fc.string(), body: fc.jsonValue() },
    { requiredKeys: [] },
  );
  const lines = fc.oneof(
    fc.string({ size: 'large' }),
    fc.json(),
    fields.map((each) => JSON.stringify(each)),
  );
  await fc.assert(
    fc.property(lines, (line) => {
      try {
        return typeof parseMessage('n0', line).body === 'object';
      } catch (thrown) {
        return thrown instanceof DspError && thrown.message.length < 500;
      }
    }),
    { numRuns: scaled(5000) },
  );
});
