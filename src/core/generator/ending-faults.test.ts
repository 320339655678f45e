import { expect, test } from 'vitest';
import { ok } from '../seams/client.ts';
import { nsPerSecond } from '../time.ts';
import { any } from './any.ts';
import { endingFaults } from './ending-faults.ts';
import { onClients, onNemesis } from './on-threads.ts';
import { once } from './operations.ts';
import { checkedForPurity, invocations, op, run, secondsOf } from './simulation.fixture.ts';
import { sleep } from './time-limit.ts';

/** What follows a load of ten seconds, whose operations take this many seconds. */
function afterLoad({ restart = 1, partition = 1, read = 1 }): string[] {
  const load = any(
    onNemesis('kill', once(op('stop', restart))),
    onNemesis('partition', once(op('start', partition))),
    onNemesis('pause', once(op('start', 1))),
    onClients(once(op('read', read))),
    sleep(10),
  );
  const simulated = run(checkedForPurity(endingFaults(load)), {
    nemeses: ['kill', 'partition', 'pause', 'clock'],
    respond: ({ value }) => ({ latencyNs: Number(value) * nsPerSecond, completion: ok(null) }),
  });
  return invocations(simulated)
    .slice(4)
    .map((entry) => `${entry.process} ${entry.f} at ${secondsOf(entry)}`);
}

test('faults end with the load if a restart may be waiting for that', () => {
  expect(afterLoad({ restart: 60 })).toEqual([
    'nemesis:partition stop at 10',
    'nemesis:pause stop at 10',
  ]);
});

test.each(['partition', 'read'])('a running %s completes first', (slow) => {
  expect(afterLoad({ restart: 60, [slow]: 12 })).toEqual([
    'nemesis:partition stop at 12',
    'nemesis:pause stop at 12',
  ]);
});

test('faults are left to healing if no restart is open', () => {
  expect(afterLoad({ read: 12 })).toEqual([]);
});
