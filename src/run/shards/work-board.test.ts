import { expect, test } from 'vitest';
import type { WorkEstimate } from './division.ts';
import type { WorkRequest } from './job.ts';
import { WorkBoard } from './work-board.ts';

const work = (bundle: string, seconds = 10): WorkEstimate => ({ bundle, seconds });
const request = (due: WorkEstimate[], implied: WorkEstimate[] = []): WorkRequest => ({
  due,
  later: [],
  implied,
});

test('a bundle stays with the job that took its first step', () => {
  const board = new WorkBoard();
  expect(board.assign(1, request([work('a'), work('a'), work('b')])).index).toBe(0);
  expect(board.assign(2, request([work('a'), work('a'), work('b')]))).toMatchObject({
    index: 2,
    taken: ['a'],
  });
  expect(board.assign(1, request([work('a'), work('b')])).index).toBe(0);
});

test('a job with many trials ahead leaves the other steps to an idle one', () => {
  const board = new WorkBoard();
  const trials = [work('images', 100)];
  const rest = [work('a'), work('b')];
  board.assign(1, request([work('images'), ...rest], trials));
  board.assign(2, request(rest, trials));
  expect(board.assign(1, request([work('b')], trials)).index).toBeUndefined();
  expect(board.assign(2, request([work('b')], trials)).index).toBe(0);
});

test('it takes them if that job has ended, or has not planned them', () => {
  for (const hasPlanned of [true, false]) {
    const board = new WorkBoard();
    const trials = [work('images', 100)];
    board.assign(1, request([work('images'), work('a'), work('b')], trials));
    board.assign(2, request(hasPlanned ? [work('a'), work('b')] : [work('a')]));
    if (hasPlanned) board.leave(2);
    expect(board.assign(1, request([work('b')], trials)).index).toBe(0);
  }
});

test('the open work is what nobody has taken', () => {
  const board = new WorkBoard();
  board.assign(1, request([work('a'), work('b'), work('c')], [work('c', 5)]));
  expect(board.openSeconds).toBe(25);
});
