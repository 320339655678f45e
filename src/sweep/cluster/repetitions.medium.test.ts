import { expect, test } from 'vitest';
import { nodeExited } from '../../../checkers/exit-marks.ts';
import type { Entry } from '../../core/history/entry.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { StepEnvironment } from '../environment.ts';
import { role, ToyCluster } from '../toy-cluster.fixture.ts';
import { RepetitionWatch } from './repetitions.ts';

/** The calm step lasts from second 1 to 5, and the step from then to 8. */
type CountAt = (seconds: number) => number;

const everySecondBetween =
  (from: number, to: number, count = 2): CountAt =>
  (seconds) =>
    Math.floor(count * Math.max(0, Math.min(seconds, to) - from));

/** `name` is an event of n2, or `generation`. */
async function watch(name: string, countAt: CountAt, more: Partial<StepEnvironment> = {}) {
  const reports: string[] = [];
  const count = (): number => countAt(cluster.controls.environment.clock.now() / nsPerSecond);
  const cluster: ToyCluster = new ToyCluster({
    environment: {
      faultRoles: [role],
      eventNames: name === 'generation' ? [] : [name],
      countEvent: (_, [node]) => (node === 'n2' ? count() : 0),
      statusOf: async (node) => ({
        node,
        role: 'leader',
        leader: node,
        generation: name === 'generation' ? count() : 1,
      }),
      reportBreach: (type, _, __, isCertain) => reports.push(isCertain ? type : `warning ${type}`),
      ...more,
    },
  });
  const seconds = await cluster.run(async (controls) => {
    const repetitions = new RepetitionWatch(controls);
    await repetitions.measure(() => controls.wait(4));
    await controls.wait(3);
    const waited = controls.stopwatch();
    await repetitions.afterStep();
    return waited();
  });
  return { reports, seconds };
}

test.each([
  ['snapshot-installed', 'snapshot-loop'],
  ['generation', 'election-loop'],
  ['compaction', 'warning repeating-event'],
])('%s that begins in a step and never stops is a %s', async (name, report) => {
  expect((await watch(name, everySecondBetween(5, Infinity))).reports).toEqual([report]);
});

test.each(['snapshot-installed', 'generation'])('%s that stops in time is fine', async (name) => {
  const { reports, seconds } = await watch(name, everySecondBetween(5, 13));
  expect(reports).toEqual([]);
  expect(seconds).toBeGreaterThan(5);
});

test('what a fault explains, or what calm load causes too, costs no wait', async () => {
  const none = { reports: [], seconds: 0 };
  expect(await watch('snapshot-installed', everySecondBetween(5, 6, 1))).toEqual(none);
  expect(await watch('snapshot-taken', everySecondBetween(0, Infinity, 5))).toEqual(none);
});

test('a replica that need not catch up gets a warning', async () => {
  const promises = { catchUp: false };
  const { reports } = await watch('snapshot-installed', everySecondBetween(5, 99), { promises });
  expect(reports).toEqual(['warning repeating-event']);
});

test.each([
  ['signal SIGSEGV', 99, ['restart-loop']],
  ['signal SIGSEGV', 6, []],
  ['exit code 0', 99, []],
])('a node that ends with %s each second, %i times, gives %j', async (how, times, expected) => {
  const reports: string[] = [];
  const reportBreach = (type: string): void => void reports.push(type);
  const cluster = new ToyCluster({ environment: { faultRoles: [role], reportBreach } });
  await cluster.run(async (controls) => {
    const { clock, listeners } = controls.environment;
    const repetitions = new RepetitionWatch(controls);
    await repetitions.measure(() => controls.wait(4));
    const exit = { f: nodeExited, value: { node: 'n2', how, outcome: 'restarted' } } as Entry;
    for (let second = 0; second < times; second++)
      clock.after(second * nsPerSecond, () => listeners.forEach((listener) => listener(exit)));
    // Neither step has enough exits by itself.
    for (const seconds of [1.5, 2]) {
      await controls.wait(seconds);
      await repetitions.afterStep();
    }
  });
  expect(reports).toEqual(expected);
});
