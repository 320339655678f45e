import { expect, test } from 'vitest';
import { rankOfLine } from './line-rank.ts';

test('changes of state rank above unknown lines, and those above errors and banners', () => {
  const slugs = [
    'defragmenting',
    'finished-defragmenting-directory',
    'became-leader-at-term',
    'applied-entries',
    'something-else',
    'failed-to-send-snapshot',
    'lost-tcp-streaming-connection',
    'snapshot-compression-is-enabled',
  ];
  expect(slugs.toReversed().toSorted((a, b) => rankOfLine(b) - rankOfLine(a))).toEqual(slugs);
});
