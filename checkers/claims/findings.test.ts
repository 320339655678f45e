import { expect, test } from 'vitest';
import { judged } from './reference.fixture.ts';

test.each([
  ['rw-register', 'txn [["w",1,7]]', 'txn [["r",1,null]]', 'txn [["r",1,7]]'],
  ['weak-isolation', 'txn [["w",1,7]]', 'txn [["r",1,null]]', 'txn [["r",1,7]]'],
  ['set-full', 'add 7', 'read', 'read [7]'],
  ['total-queue', 'enqueue 7', 'dequeue', 'dequeue 7'],
  ['sequential', 'write 7', 'read', 'read 7'],
])(
  '%s blames a failed write only if it began before the read ended',
  async (checker, input, query, result) => {
    const write = [`0 invoke ${input}`, `0 fail ${input}`];
    const read = [`1 invoke ${query}`, `1 ok ${result}`];
    const summaryOf = async (lines: string[]) =>
      (await judged(checker, lines)).findings
        .slice(0, 1)
        .flatMap(({ summary, story = [] }) => [summary].concat(story))
        .join(' ');
    expect(await summaryOf([...write, ...read])).toContain('failed');
    const early = await summaryOf([...read, ...write]);
    expect(early).toContain('before');
    expect(early).not.toContain('failed');
  },
);
