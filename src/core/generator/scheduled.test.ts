import { describe, expect } from 'vitest';
import { fc, test } from '@fast-check/vitest';
import type { ScheduledOperation } from '../model/schedule.ts';
import { ok } from '../seams/client.ts';
import { nsPerMs } from '../time.ts';
import { scheduled, scheduleSeconds } from './scheduled.ts';
import { checkedForPurity, invocations, randomResponse, run } from './simulation.fixture.ts';
import type { Simulated } from './simulate.ts';

const at = (ms: number, thread: ScheduledOperation['thread'], f: string): ScheduledOperation => ({
  atNs: ms * nsPerMs,
  thread,
  f,
  value: null,
});

const told = (simulated: Simulated): string[] =>
  invocations(simulated).map(({ timeNs, process, f }) => `${timeNs / nsPerMs} ${process} ${f}`);

const respondAfter = (ms: number) => () => ({ latencyNs: ms * nsPerMs, completion: ok(null) });

describe('a schedule', () => {
  test('is played at its times, by its threads, a nemesis among them', () => {
    const operations = [at(0, 1, 'a'), at(5, 'nemesis:kill', 'start'), at(30, 0, 'b')];
    const simulated = run(scheduled(operations), {
      nemeses: ['kill'],
      respond: respondAfter(1),
    });
    expect(told(simulated)).toEqual(['0 1 a', '5 nemesis:kill start', '30 0 b']);
    expect(simulated.ended).toBe('done');
    expect(scheduleSeconds(operations)).toBe(0.03);
  });

  test('waits for a thread that is held up, and for no other', () => {
    const operations = [at(0, 0, 'a'), at(10, 0, 'b'), at(20, 1, 'c'), at(30, 0, 'd')];
    const simulated = run(scheduled(operations), { respond: respondAfter(50) });
    expect(told(simulated)).toEqual(['0 0 a', '20 1 c', '50 0 b', '100 0 d']);
  });

  test('keeps the order of simultaneous operations if the first thread becomes free just then', () => {
    const operations = [at(0, 0, 'a'), at(10, 0, 'b'), at(10, 1, 'c')];
    const simulated = run(scheduled(operations), { respond: respondAfter(10) });
    expect(told(simulated)).toEqual(['0 0 a', '10 0 b', '10 1 c']);
  });

  test('stops waiting for that order if the first thread stays busy', () => {
    const operations = [at(0, 0, 'a'), at(10, 0, 'b'), at(10, 1, 'c')];
    const simulated = run(scheduled(operations), { respond: respondAfter(20) });
    expect(told(simulated)).toEqual(['0 0 a', `${10 + 1 / nsPerMs} 1 c`, '20 0 b']);
  });

  test('is done at once if it is empty', () => {
    expect(run(scheduled([])).ended).toBe('done');
  });

  const anyOperations = fc
    .array(fc.record({ atNs: fc.nat(200 * nsPerMs), thread: fc.nat(2), f: fc.string() }))
    .map((list) =>
      list.map((each) => ({ ...each, value: null })).toSorted((a, b) => a.atNs - b.atNs),
    );

  test.prop([anyOperations])('leaves nothing out, whatever the responses are', (operations) => {
    const simulated = run(checkedForPurity(scheduled(operations)), { respond: randomResponse });
    expect(simulated.ended).toBe('done');
    for (const thread of [0, 1, 2]) {
      const asked = invocations(simulated).filter(({ process }) => Number(process) % 3 === thread);
      const wanted = operations.filter((each) => each.thread === thread);
      expect(asked.map(({ f }) => f)).toEqual(wanted.map(({ f }) => f));
      expect(asked.every(({ timeNs }, n) => timeNs >= wanted[n]!.atNs)).toBe(true);
    }
  });
});
