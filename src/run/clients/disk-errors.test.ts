import { expect, test } from 'vitest';
import { nodeIds } from '../../core/model/ids.ts';
import { fail } from '../../core/seams/client.ts';
import { unknownAfterFailedCall } from './disk-errors.ts';

test.each([
  ['write', 'disk I/O error', 1, 'info'],
  ['write', 'disk I/O error', 0, 'fail'],
  ['read', 'disk I/O error', 1, 'fail'],
  ['write', 'not-leader', 1, 'fail'],
  ['compare-and-set', 'other value', 1, 'fail'],
])('a %s refused with "%s" after %i failed calls is %s', (f, error, failed, type) => {
  const faults = { affected: () => nodeIds(1).slice(0, failed) };
  const thrown = fail(error);
  expect((unknownAfterFailedCall(faults, { f, value: 1 }, thrown) ?? thrown).type).toBe(type);
});
