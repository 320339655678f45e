import { describe, expect, test } from 'vitest';
import { environmentError, harnessError, usageError } from '../core/errors.ts';
import { commandFailureOf } from './failure.ts';

describe('the message and exit status of an error', () => {
  test('a DspError has its own message, hint and status', () => {
    expect(commandFailureOf(usageError('--nodes is 0', 'try 1'))).toMatchObject({
      status: 64,
      message: '--nodes is 0',
      hint: 'try 1',
    });
    expect(commandFailureOf(environmentError('no port')).status).toBe(69);
  });

  test('any other error is reported as a failure of the harness', () => {
    expect(commandFailureOf(harnessError('lost count'))).toMatchObject({
      status: 70,
      message: 'the harness failed: lost count',
    });
    expect(commandFailureOf(new TypeError('x is not a function')).message).toBe(
      'the harness failed: x is not a function',
    );
    expect(commandFailureOf('thrown text')).toMatchObject({ status: 70, stack: undefined });
  });

  test.each(['ENOSPC', 'EMFILE'])('%s is no defect, but the machine', (code) => {
    const thrown = Object.assign(new Error(`${code}: write`), { code });
    expect(commandFailureOf(thrown)).toMatchObject({
      status: 69,
      message: expect.stringMatching(/^(the disk is full|a process would open more files).*: E/),
    });
  });

  test('the stack shows the causes too', () => {
    const { stack } = commandFailureOf(new Error('outer', { cause: new Error('inner') }));
    expect(stack).toMatch(/outer[\s\S]*caused by [\s\S]*inner/);
  });
});
