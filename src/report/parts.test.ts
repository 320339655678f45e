import { expect, test } from 'vitest';
import { reportCheck } from './parts.ts';

test.each([0, 3])(
  'a check that counts %d cases is believed, whatever its summary says',
  (judged) => {
    const check = { checker: 'log-patterns', summary: '0 of 7', findings: [], judged };
    expect(reportCheck({ ...check, verdict: { verdict: 'valid' } }).judgedNothing).toBe(
      judged === 0,
    );
  },
);
