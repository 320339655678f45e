import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { harnessError } from '../../core/errors.ts';
import { asUserCode } from '../../core/host/user-code.ts';
import { interceptUncaughtErrors, uncaughtErrors } from './uncaught-errors.ts';

/** Errors that reach the other listeners of the process, which would end it. */
let ending: unknown[];
let others: NodeJS.UnhandledRejectionListener[];
const end = (thrown: unknown) => void ending.push(thrown);

beforeEach(() => {
  ending = [];
  others = process.listeners('unhandledRejection');
  process.removeAllListeners('unhandledRejection');
  process.on('unhandledRejection', end);
});
afterEach(() => {
  process.off('unhandledRejection', end);
  for (const other of others) process.on('unhandledRejection', other);
});

/** Resolves with the log and the notes of a run in which a user's code calls `behind`. */
async function left(behind: () => unknown): Promise<{ lines: string[]; notes: unknown[] }> {
  using _ = interceptUncaughtErrors();
  const lines: string[] = [];
  const notes: unknown[] = [];
  const errors = uncaughtErrors((line) => void lines.push(line));
  asUserCode(errors.sink, behind);
  await new Promise((resolve) => setImmediate(resolve));
  errors.attach({ note: (_name, value) => void notes.push(value) });
  return { lines, notes };
}

describe('a rejection that nobody handles', () => {
  test('is logged and noted where a user’s code has left it behind', async () => {
    const { lines, notes } = await left(() => void Promise.reject(new Error('gone')));
    expect(lines).toHaveLength(1);
    expect(notes).toEqual([{ message: 'gone', origin: expect.any(String) as string }]);
    expect(ending).toEqual([]);
  });

  test('ends the process where dsp is at fault, also when a user’s code called it', async () => {
    const defects = [harnessError('a defect'), new TypeError('another')];
    const { lines } = await left(() => defects.forEach((each) => void Promise.reject(each)));
    expect(lines).toEqual([]);
    expect(ending).toEqual(defects);
  });

  test('is one of many that are noted once for each kind, and logged up to a limit', async () => {
    const { lines, notes } = await left(() => {
      for (let n = 0; n < 1000; n++) void Promise.reject(new Error(`lost ${n % 50}`));
    });
    expect(lines).toHaveLength(101);
    expect(notes).toHaveLength(20);
  });

  test('ends the process once no run intercepts it', async () => {
    await left(() => undefined);
    expect(process.listeners('unhandledRejection')).toEqual([end]);
  });
});
