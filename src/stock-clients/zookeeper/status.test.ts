import { expect, test } from 'vitest';
import { readStateDigest } from './state-digest.ts';
import { statusIn } from './status.ts';

test.each([
  ['leader', '0x300000002', { leader: 'n1', generation: 3, highWaterMark: 0x3_0000_0002 }],
  ['leader', '0x300000000', { leader: 'n1', generation: 3 }],
  ['follower', '0x200000009', { highWaterMark: 0x2_0000_0009 }],
  ['read-only', '0x200000009', {}],
])('a server in the mode %s at %s reports only what that proves', (mode, zxid, expected) => {
  expect(statusIn(`Outstanding: 0\nZxid: ${zxid}\nMode: ${mode}\n`, 'n1')).toEqual(expected);
});

test('a digest depends on every znode, and not on their order', async () => {
  const digestOf = (zxids: Record<string, number>) =>
    readStateDigest(
      {
        children: async () => Object.keys(zxids),
        get: async (path) => ({ data: '', version: 0, modifiedZxid: zxids[path.at(-1)!] ?? 1 }),
      },
      '/dsp',
    );
  const state = await digestOf({ a: 5, b: 9 });
  expect(state?.index).toBe(9);
  expect(await digestOf({ b: 9, a: 5 })).toEqual(state);
  expect((await digestOf({ a: 4, b: 9 }))?.digest).not.toBe(state?.digest);
  expect(await digestOf({})).toBeUndefined();
});
