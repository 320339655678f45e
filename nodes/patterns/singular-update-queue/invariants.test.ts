import { describe, expect, test } from 'vitest';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { singularUpdateQueueBugs } from './bugs.ts';
import { updateQueuesAreBounded, updatesKeepTheirTurn, updatesRunAlone } from './invariants.ts';
import { updateQueue, type MakeUpdateQueue } from './singular-update-queue.ts';
import { tracedQueue } from './traced-queue.ts';

const invariants = [updatesRunAlone, updatesKeepTheirTurn, updateQueuesAreBounded];

/**
 * The invariants that a queue violates when it receives asynchronous updates, and more than its
 * limit.
 */
async function violatedBy(part: MakeUpdateQueue): Promise<readonly string[]> {
  const events: Untimed[] = [];
  const queue = tracedQueue({ trace: (...of) => void events.push(event('n1', ...of)) }, part, {
    requestsMax: 3,
    protocolRoom: 1,
    commit: () => Promise.resolve(),
    failed: (error) => {
      throw error;
    },
  });
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  for (let round = 0; round < 3; round++) {
    queue.submit(turn, 'protocol');
    for (let n = 0; n < 5; n++) queue.submit(() => {}, 'request');
    while (queue.length() > 0) await turn();
  }
  const trace = traceFrom(...events);
  return invariants.filter((each) => each.check(trace).kind !== 'held').map(({ name }) => name);
}

describe('what a queue promises', () => {
  test('is kept by the correct one, however much it is asked', async () => {
    expect(await violatedBy(updateQueue)).toEqual([]);
  });

  test.each([
    ['interleaved-await', 'updates-run-alone'],
    ['unbounded', 'update-queues-are-bounded'],
    ['drop-when-full', 'updates-keep-their-turn'],
  ] as const)('is broken by %s: %s', async (bug, invariant) => {
    expect(await violatedBy(singularUpdateQueueBugs[bug].part)).toContain(invariant);
  });

  test('cannot be judged where no update was made', () => {
    expect(invariants.map((each) => each.check(traceFrom()).kind)).toEqual(
      invariants.map(() => 'vacuous'),
    );
  });
});
