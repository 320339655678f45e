import { expect, test } from 'vitest';
import { type Clock, nsPerSecond } from '../core/time.ts';
import { VirtualClock } from '../run/interpreter/virtual-clock.fixture.ts';
import { StartDeadline } from './start-activity.ts';

interface Behaviour {
  readonly logs?: (seconds: number) => string;
  readonly cpu?: (seconds: number) => number;
  readonly cpuPerCheck?: number;
}

async function neverReady({ logs, cpu, cpuPerCheck = 0 }: Behaviour, timeoutMs = 15_000) {
  let nowNs = 0;
  let checks = 0;
  const after = (ns: number, fire: () => void) => ((nowNs += ns), queueMicrotask(fire), () => {});
  const progress: number[] = [];
  const deadline = new StartDeadline({ now: () => nowNs, after } as Clock, timeoutMs, {
    output: () => [`starting\n${logs?.(Math.floor(nowNs / nsPerSecond))}\n`],
    cpuSeconds: async () => (cpu?.(nowNs / nsPerSecond) ?? 0) + checks * cpuPerCheck,
    onProgress: (seconds) => void progress.push(seconds),
  });
  for (; !deadline.hasPassed(); checks++) await deadline.pause();
  return { seconds: deadline.limitMs / 1000, progress };
}

test.each<[string, number, Behaviour]>([
  ['is idle', 15, { cpu: (s) => s / 100 }],
  ['only responds to checks', 15, { cpuPerCheck: 0.3 }],
  ['repeats a message', 15, { logs: (s) => `2026/01/02 10:00:${s} attempt ${s}: no database` }],
  ['computes for 40 s', 55, { cpu: (s) => Math.min(s, 40) }],
  ['logs progress for 30 s', 45, { logs: (s) => `migration ${Math.min(s, 30)}/30` }],
  ['spins forever', 600, { cpu: (s) => s }],
])('a start that %s fails after %i s', async (_, seconds, behaviour) => {
  expect(await neverReady(behaviour)).toMatchObject({ seconds });
});

test('early activity does not shorten a start period, and the wait is reported', async () => {
  const result = await neverReady({ cpu: (s) => Math.min(s, 8) }, 50_000);
  expect(result).toEqual({ seconds: 50, progress: [15, 30, 45] });
});

test.each([
  ['computes for 40 s', 55, (seconds: number) => Math.min(seconds, 40)],
  ['is idle too', 15, () => 0],
])('an idle start whose sibling %s fails after %i s', async (_, seconds, siblingCpu) => {
  const clock = new VirtualClock();
  const beganNs = clock.now();
  const role = { signs: 0 };
  const limitMsWith = async (cpu: (seconds: number) => number): Promise<number> => {
    const cpuSeconds = async () => cpu((clock.now() - beganNs) / nsPerSecond);
    const activity = { role, cpuSeconds, output: () => [], onProgress() {} };
    const deadline = new StartDeadline(clock, 15_000, activity);
    while (!deadline.hasPassed()) await deadline.pause();
    return deadline.limitMs;
  };
  const limits = await clock.until(Promise.all([limitMsWith(siblingCpu), limitMsWith(() => 0)]));
  expect(limits[1]).toBe(seconds * 1000);
});
