import { expect, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import { BlockSet, type BlockRange } from './block-set.ts';

test('a set of blocks covers what a plain set has, after any additions and deletions', () => {
  const random = seededRandom('blocks');
  const blocks = new BlockSet();
  const plain = new Set<number>();
  const draw = (): [BlockRange, number[]] => {
    const start = random.integer(0, 40);
    const length = random.integer(0, 8);
    return [[start, start + length], Array.from({ length }, (_, i) => start + i)];
  };
  for (let step = 0; step < 2000; step++) {
    const change = random.pick(['add', 'delete'] as const);
    const [changed, members] = draw();
    blocks[change](changed);
    for (const member of members) plain[change](member);
    const [asked, wanted] = draw();
    expect(blocks.covers(asked)).toBe(wanted.every((each) => plain.has(each)));
  }
});
