import { expect, test } from 'vitest';
import { nodeIds } from '../../core/model/ids.ts';
import { nodeStatusOf } from './reported-status.ts';

const statusOf = (reported: object) => nodeStatusOf(nodeIds(1)[0]!, reported);

test.each([26, '26', 26n, '0x1a'])('reads %o as a number', (value) => {
  const state = { index: value, digest: 2n ** 64n };
  expect(statusOf({ generation: value, highWaterMark: value, state })).toMatchObject({
    generation: 26,
    hasGeneration: true,
    highWaterMark: 26,
    state: { index: 26, digest: '18446744073709551616' },
  });
});

test.each([undefined, null, Number.NaN, -1])('takes %o for an absent number', (value) => {
  const status = statusOf({ generation: value, highWaterMark: value });
  expect(Object.keys(status)).toEqual(['node', 'role', 'leader', 'generation']);
});

test("ignores the role that a server's own reply has as its state", () => {
  expect(statusOf({ state: 'Follower' })).toEqual(statusOf({}));
});

test.each([
  [{ leader: 2 }, "leader must be the name of a node, such as 'n1', but is 2"],
  [{ generation: 1.5 }, 'generation must be a whole number below 2^53, but is 1.5'],
  [{ highWaterMark: 2n ** 60n }, 'highWaterMark must be a whole number below 2^53'],
  [{ state: { index: 1, hash: 2 } }, 'state must have the fields index and digest'],
  [{ state: { index: 1, digest: Promise.resolve(1) } }, 'but is a promise'],
])('describes the wrong type in %o', (reported, message) => {
  expect(statusOf(reported).typeError).toContain(message);
});
