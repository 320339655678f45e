import {
  appendFileSync,
  closeSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  openSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { finishedRun, readConsistently } from './finished-run.ts';

let out: string;
let run: string;
let history: string;
beforeEach(() => {
  out = realpathSync(mkdtempSync(join(tmpdir(), 'dsp-finished-')));
  run = join(out, 'log-register-none/20260101T000000-000Z-7');
  history = join(run, 'history.jsonl');
  mkdirSync(join(run, 'nodes/n1'), { recursive: true });
  writeFileSync(join(run, 'plan.json'), '{}');
  writeFileSync(history, 'one\n');
  symlinkSync('log-register-none/20260101T000000-000Z-7', join(out, 'latest'));
});
afterEach(() => rmSync(out, { recursive: true }));

const stillMade = expect.objectContaining({
  code: 'data',
  message: expect.stringMatching(/: this run has not finished$/) as unknown,
}) as unknown;

describe('a run whose history is open', () => {
  test('only for reading counts as finished', () => {
    const reader = openSync(history, 'r');
    try {
      expect(finishedRun('latest', out)).toBe(run);
    } finally {
      closeSync(reader);
    }
  });

  test.runIf(process.platform === 'linux')('to its writer is refused', async () => {
    const writer = openSync(history, 'a');
    try {
      expect(() => finishedRun('latest', out)).toThrow(stillMade);
      await expect(readConsistently(run, async () => 'valid')).rejects.toEqual(stillMade);
    } finally {
      closeSync(writer);
    }
    expect(finishedRun('latest', out)).toBe(run);
    expect(await readConsistently(run, async () => 'valid')).toBe('valid');
  });
});

test.each(['history.jsonl', 'nodes/n1/trace.jsonl'])(
  'a run whose %s grows while it is read has no verdict yet',
  async (name) => {
    const grows = async (): Promise<void> => appendFileSync(join(run, name), 'two\n');
    await expect(readConsistently(run, grows)).rejects.toEqual(stillMade);
  },
);

test('a link is resolved to its run', () => {
  expect(finishedRun(join(out, 'latest'), out)).toBe(run);
});
