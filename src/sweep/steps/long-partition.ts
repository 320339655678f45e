/** A cut that outlasts the time after which systems give up on a peer, or expire what it holds. */
import { backingOf } from '../../core/model/seen-traffic.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { defineStep } from '../define-step.ts';
import { hasPeerLinks } from '../planner/system.ts';
import { familyIn } from './node-targets.ts';

/** Such timeouts are commonly 30 or 60 seconds. */
const cutSeconds = 65;
const loadSeconds = 2;

export const longPartition = defineStep({
  name: 'long-partition',
  manual: {
    what: 'One node is cut off for 65 s, which outlasts the time after which many systems forget a peer. The clients are silent for all but the first 2 s',
  },
  target: 'one',
  family: 'partitions',
  group: 'long outages',
  faults: [{ family: 'partition' }],
  seconds: cutSeconds,
  retriesItself: true,
  appliesTo: (role) => hasPeerLinks(role) && isReplicated(role),
  traits: ({ role }) => ({ family: familyIn(role, 'partitions') }),
  async run({ cluster, load, controls, role }) {
    const { order, scope } = await controls.membersOf(role);
    const seconds = controls.stopwatch();
    // After a black hole, TCP's backoff would delay the recovery by up to a minute.
    const aim = { shape: 'one', mode: 'disconnect', ...scope, ...backingOf(role) } as const;
    await controls.faults.start('partition', { ...aim, order });
    await controls.load.work(loadSeconds);
    // Without requests, no client notices a connection that has gone stale.
    load.hold();
    await controls.lastUntil(() => controls.mustStop(), cutSeconds - loadSeconds, 500);
    load.usual();
    await cluster.heal('partition');
    controls.observe(`${order[0]} was cut off for ${Math.round(seconds())} s, mostly without load`);
    // A node that doubles its pause after each failed attempt may stay away for as long again.
    const isBack = async (): Promise<boolean> =>
      controls.mustStop() || controls.environment.areSettled();
    await controls.lastUntil(isBack, cutSeconds);
  },
});
