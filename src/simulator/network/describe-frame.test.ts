import { expect, test } from 'vitest';
import { describeFrame } from './describe-frame.ts';

test.each([
  [{ batch: 3, requests: [{ call: 'get', key: 2 }] }, 'requests [(call get, key 2)], batch 3'],
  [{ batch: 3, requests: [] }, 'batch 3, requests []'],
  [{ state: { seen: [1, 2, 3, 4, 5] } }, 'state (seen [… 2 more, 3, 4, 5])'],
])('a frame says what it carries: %j', (fields, text) => {
  expect(describeFrame({ kind: 'forward', ...fields }).text).toBe(text);
});
