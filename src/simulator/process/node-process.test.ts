import { describe, expect, test } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { VirtualTime } from '../clock/virtual-time.ts';
import { currentProcess, NodeProcess } from './node-process.ts';

/** A process that records what it has run and thrown. */
function startProcess() {
  const time = new VirtualTime();
  const errors: unknown[] = [];
  const process = new NodeProcess(nodeId(1), time, (error) => errors.push(error));
  const ran: string[] = [];
  const run = (name: string) => process.run(() => void ran.push(name));
  const drain = async (): Promise<void> => {
    while (await time.step(time.nowMs + 1000)) continue;
  };
  return { process, time, errors, ran, run, drain };
}

describe('a callback of a process', () => {
  test('runs at once while the process is running', () => {
    const { ran, run } = startProcess();
    run('a');
    expect(ran).toEqual(['a']);
  });

  test('waits while the process is paused, and runs in order after that', async () => {
    const { process, ran, run, drain } = startProcess();
    process.pause();
    for (const name of ['a', 'b', 'c']) run(name);
    await drain();
    expect(ran).toEqual([]);
    process.resume();
    await drain();
    expect(ran).toEqual(['a', 'b', 'c']);
  });

  test('waits while the process is busy, and each later one until it is free again', async () => {
    const { process, time, ran, run, drain } = startProcess();
    const occupied = (name: string) =>
      process.run(() => {
        ran.push(`${name} at ${time.nowMs}`);
        process.occupy(5);
      });
    for (const name of ['a', 'b', 'c']) occupied(name);
    expect(ran).toEqual(['a at 0']);
    await drain();
    expect(ran).toEqual(['a at 0', 'b at 5', 'c at 10']);
    run('d');
    expect(ran.at(-1)).toBe('d');
  });

  test('runs after those that waited, even when it comes after the process was resumed', async () => {
    const { process, ran, run, drain } = startProcess();
    process.pause();
    run('a');
    run('b');
    process.resume();
    run('c');
    expect(ran).toEqual([]);
    await drain();
    expect(ran).toEqual(['a', 'b', 'c']);
  });

  test('runs after those that waited when one of them schedules it', async () => {
    const { process, ran, run, drain } = startProcess();
    process.pause();
    process.run(() => {
      ran.push('a');
      run('c');
    });
    run('b');
    process.resume();
    await drain();
    expect(ran).toEqual(['a', 'b', 'c']);
  });

  test('runs exactly once when the process is paused again before its turn', async () => {
    const { process, time, ran, run, drain } = startProcess();
    process.pause();
    for (const name of ['a', 'b', 'c', 'd']) run(name);
    process.resume();
    await time.step(1000);
    process.pause();
    await drain();
    expect(ran).toEqual(['a']);
    process.resume();
    process.pause();
    process.resume();
    run('e');
    await drain();
    expect(ran).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('never runs once the process has ended', async () => {
    const { process, ran, run, drain } = startProcess();
    process.pause();
    run('a');
    process.end();
    process.resume();
    run('b');
    await drain();
    expect(ran).toEqual([]);
    expect(process.state).toBe('dead');
  });

  test('knows its process, across promises too; other code has none', async () => {
    const { process } = startProcess();
    const seen: (NodeProcess | undefined)[] = [currentProcess()];
    process.run(() => {
      seen.push(currentProcess());
      void Promise.resolve().then(() => seen.push(currentProcess()));
    });
    await Promise.resolve();
    expect(seen).toEqual([undefined, process, process]);
  });
});

describe('an exception in a callback', () => {
  const fail = (): void => {
    throw new Error('a defect');
  };

  test('is a crash of the process, and does not reach the caller', () => {
    const { process, errors } = startProcess();
    process.run(fail);
    expect(errors).toEqual([new Error('a defect')]);
  });

  test('is a crash when the callback had to wait, too', async () => {
    const { process, errors, drain } = startProcess();
    process.pause();
    process.run(fail);
    expect(errors).toEqual([]);
    process.resume();
    await drain();
    expect(errors).toEqual([new Error('a defect')]);
  });

  test('is ignored once the process has ended', () => {
    const { process, errors } = startProcess();
    process.end();
    process.crash(new Error('too late'));
    expect(errors).toEqual([]);
  });
});
