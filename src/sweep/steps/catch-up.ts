/** The step in which a follower falls behind and catches up. */
import { defineStep } from '../define-step.ts';
import { hasPeerLinks, survivesOneLoss } from '../planner/system.ts';
import { lagFollower } from './lag-follower.ts';
import { runTrigger } from './triggers.ts';

export const followerBehind = 'a write is accepted while the follower is cut off';

export const catchUp = defineStep({
  name: 'catch-up',
  manual: {
    what: 'A follower is cut off until it needs a snapshot, and then catches up',
    condition: followerBehind,
  },
  target: 'follower',
  group: 'catch-up',
  columns: 'faults',
  faults: [{ family: 'partition', target: 'one' }],
  optionalFaults: ['restart'],
  condition: followerBehind,
  seconds: 10,
  appliesTo: (role) => hasPeerLinks(role) && survivesOneLoss(role),
  traits: ({ role }, id) => ({ source: { fault: 'catch-up', id, role } }),
  run: async ({ controls, role }) => runTrigger(await lagFollower(controls, role)),
});
