import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { virtualClock, VirtualTime } from './virtual-time.ts';

/** A virtual clock that records the names of the events that have run. */
function recorded() {
  const time = new VirtualTime();
  const ran: string[] = [];
  const schedule = (delayMs: number, name: string) => time.after(delayMs, () => ran.push(name));
  return { time, ran, schedule };
}

describe('virtual time', () => {
  test('runs one event a step, each at its own time', async () => {
    const { time, ran, schedule } = recorded();
    schedule(20, 'b');
    schedule(10, 'a');
    expect(await time.step(100)).toBe(true);
    expect([ran, time.nowMs]).toEqual([['a'], 10]);
    expect(await time.step(100)).toBe(true);
    expect([ran, time.nowMs]).toEqual([['a', 'b'], 20]);
  });

  test('moves to the end of a step without an event, and runs none that is due later', async () => {
    const { time, ran, schedule } = recorded();
    schedule(101, 'later');
    expect(await time.step(100)).toBe(false);
    expect([ran, time.nowMs]).toEqual([[], 100]);
  });

  test('lets every promise make progress before the next event', async () => {
    const { time, ran, schedule } = recorded();
    const work = async (): Promise<void> => {
      for (let n = 0; n < 100; n++) await Promise.resolve();
      ran.push('promise');
    };
    time.after(10, () => void work());
    schedule(10, 'event');
    while (await time.step(100));
    expect(ran).toEqual(['promise', 'event']);
  });

  test('runs no callback before `after` returns, and none that is cancelled', async () => {
    const { time, ran, schedule } = recorded();
    schedule(0, 'a');
    const cancel = schedule(0, 'cancelled');
    expect(ran).toEqual([]);
    cancel();
    while (await time.step(1));
    cancel();
    expect(ran).toEqual(['a']);
  });

  test('runs automatically once started, including events scheduled after an idle time', async () => {
    const { time, ran, schedule } = recorded();
    const stop = time.start();
    schedule(3_600_000, 'a');
    await turn();
    await turn();
    expect(ran).toEqual(['a']);
    schedule(1, 'b');
    await turn();
    await turn();
    expect(ran).toEqual(['a', 'b']);
    stop();
    schedule(1, 'c');
    await turn();
    await turn();
    expect(ran).toEqual(['a', 'b']);
  });

  test('settles promises and ticks between all events once started, over many turns', async () => {
    const { time, ran } = recorded();
    const work = async (): Promise<void> => {
      ran.push('event');
      for (let n = 0; n < 3; n++) await new Promise((resolve) => process.nextTick(resolve));
      ran.push('settled');
    };
    for (let n = 0; n < 200; n++) time.after(1, () => void work());
    const stop = time.start();
    await new Promise<void>((resolve) => time.after(2, resolve));
    stop();
    expect(ran).toEqual(Array.from({ length: 200 }, () => ['event', 'settled']).flat());
  });

  test('is whole nanoseconds, so that an event can be repeated at its recorded time', async () => {
    const { time, schedule } = recorded();
    schedule(1 / 3, 'a');
    await time.step(1);
    const recordedNs = virtualClock(time).now();
    const again = recorded();
    virtualClock(again.time).after(recordedNs, () => {});
    await again.time.step(1);
    expect(again.time.nowMs).toBe(time.nowMs);
  });
});
