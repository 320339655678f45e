import { expect, test } from 'vitest';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import { watchHost, type Lateness } from './host-lateness.ts';
import { VirtualClock } from '../interpreter/virtual-clock.fixture.ts';

/** The marks for 12 s in which every timer is late by this much. */
async function notedOf(lateMs: number): Promise<readonly Lateness[]> {
  const clock = new VirtualClock();
  const noted: Lateness[] = [];
  const late = {
    now: () => clock.now(),
    after: (delayNs: number, callback: () => void) =>
      clock.after(delayNs + lateMs * nsPerMs, callback),
  };
  using host = watchHost(late, 0);
  await clock.until(new Promise<void>((resolve) => clock.after(12 * nsPerSecond, resolve)));
  host.attach({ note: (_, value) => void noted.push(value as Lateness) });
  host.flush();
  return noted;
}

test('timers that are late are noted by the period, with the worst of them', async () => {
  const noted = await notedOf(900);
  expect(noted).toMatchObject([
    { fromNs: 0, toNs: 5 * nsPerSecond, lateMs: 4500, lateMsMax: 900 },
    { fromNs: 5 * nsPerSecond, toNs: 10 * nsPerSecond, lateMs: 4500, lateMsMax: 900 },
    { fromNs: 10 * nsPerSecond, lateMs: expect.any(Number) as number },
  ]);
});

test('a host that keeps up leaves no mark', async () => {
  expect(await notedOf(0)).toEqual([]);
  expect(await notedOf(20)).toEqual([]);
});
