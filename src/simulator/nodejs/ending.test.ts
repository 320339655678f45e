import { EventEmitter } from 'node:events';
import { describe, expect, test } from 'vitest';
import { usageError } from '../../core/errors.ts';
import { endingOf, Exited } from './ending.ts';

/** A program that records how it ends. */
function startProgram() {
  const log: string[] = [];
  const statuses: number[] = [];
  const process = Object.assign(new EventEmitter(), { exitCode: undefined });
  const refused: string[] = [];
  const ending = endingOf(process, {
    log: (line) => void log.push(line),
    exit: (status) => void statuses.push(status),
    refuse(what) {
      refused.push(what);
      throw usageError(what);
    },
    refusedAddOns: () => ['the native add-on of x'],
  });
  return { process, log, statuses, refused, ...ending };
}

const rejected = Promise.resolve();

describe('an uncaught error', () => {
  test('ends the program with status 1 and the stack in its log', () => {
    const { uncaught, log, statuses } = startProgram();
    uncaught(new Error('no such key'));
    expect(statuses).toEqual([1]);
    expect(log[0]).toBe('Uncaught Error: no such key');
    expect(log[1]).toContain('ending.test.ts');
  });

  test('does not end a program that listens for it', () => {
    const { process, uncaught, statuses } = startProgram();
    const seen: unknown[] = [];
    process.on('uncaughtException', (error, origin) => seen.push(error, origin));
    uncaught('thrown');
    uncaught(new Error('rejected'), rejected);
    expect(seen).toEqual([
      'thrown',
      'uncaughtException',
      new Error('rejected'),
      'unhandledRejection',
    ]);
    expect(statuses).toEqual([]);
  });

  test('ends it with status 7 if the listener throws', () => {
    const { process, uncaught, statuses } = startProgram();
    process.on('uncaughtException', (error) => {
      throw error;
    });
    uncaught(new Error('twice'));
    expect(statuses).toEqual([7]);
  });

  test('ends only the program if the exit listener throws too', () => {
    const { process, uncaught, statuses } = startProgram();
    for (const event of ['uncaughtException', 'exit']) process.on(event, () => JSON.parse(''));
    uncaught(new Error('first'));
    expect(statuses).toEqual([7]);
  });

  test('of dsp is not the program’s', () => {
    const { uncaught, statuses } = startProgram();
    uncaught(usageError('a worker thread is not simulated'));
    expect(statuses).toEqual([]);
  });
});

const notLoaded = new Error('the native add-on of x is not simulated');

test.each([
  notLoaded,
  new Error('no binding', { cause: [new Error('no file'), notLoaded] }),
  new Error(`cannot load x: ${notLoaded.message}`),
])('an uncaught refusal ends the run, not the program: %s', (error) => {
  const { uncaught, refused, statuses } = startProgram();
  uncaught(error);
  expect(refused).toEqual([expect.stringContaining('the native add-on of x')]);
  expect(statuses).toEqual([]);
});

describe('an unhandled rejection', () => {
  test('goes to its own listeners first, with its promise', () => {
    const { process, uncaught, statuses } = startProgram();
    const seen: unknown[] = [];
    process.on('unhandledRejection', (...given) => seen.push(...given));
    uncaught('a reason', rejected);
    expect(seen).toEqual(['a reason', rejected]);
    expect(statuses).toEqual([]);
  });

  test('ends the program without them, and the log shows its reason', () => {
    const { uncaught, log, statuses } = startProgram();
    uncaught({ status: 503 }, rejected);
    expect(log[0]).toContain('{ status: 503 }');
    expect(statuses).toEqual([1]);
  });
});

describe('process.exit', () => {
  test('calls the exit listeners once, which may change the status', () => {
    const { process, exit, statuses } = startProgram();
    const seen: unknown[] = [];
    process.on('exit', (status) => {
      seen.push(status);
      exit(4);
    });
    expect(() => exit('3')).toThrow(Exited);
    expect(seen).toEqual([3]);
    expect(statuses).toEqual([4]);
  });

  test('ends with process.exitCode if it gets no status', () => {
    const { process, exit, statuses } = startProgram();
    Object.assign(process, { exitCode: 5 });
    expect(() => exit()).toThrow(Exited);
    expect(statuses).toEqual([5]);
  });
});
