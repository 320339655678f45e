/** The steps in which a follower falls behind and catches up. */
import { defineStep, type RoleStep, type ScriptContext } from '../define-step.ts';
import { hasPeerLinks, survivesOneLoss } from '../planner/system.ts';
import { lagFollower } from './lag-follower.ts';
import { runTrigger } from './triggers.ts';

export const followerBehind = 'a write is accepted while the follower is cut off';

const cutOfOne = { family: 'partition', target: 'one' };
const common = {
  target: 'follower',
  group: 'catch-up',
  manual: {
    ids: ['catch-up:follower', 'catch-up+kill:follower'],
    what: 'A follower is cut off until it needs a snapshot. It then catches up, or with `+kill` is killed while it does so',
    condition: 'a write is accepted while the follower is cut off',
  },
  columns: 'faults',
  condition: followerBehind,
  optionalFaults: ['restart'],
  seconds: 10,
  appliesTo: (role) => hasPeerLinks(role) && survivesOneLoss(role),
} satisfies Partial<RoleStep>;

export const catchUps = [
  defineStep({
    ...common,
    name: 'catch-up',
    faults: [cutOfOne],
    traits: ({ role }, id) => ({ source: { fault: 'catch-up', id, role } }),
    run: async ({ controls, role }) => runTrigger(await lagFollower(controls, role)),
  }),
  defineStep({
    ...common,
    name: 'catch-up+kill',
    faults: [cutOfOne, { family: 'kill' }],
    run: killDuringCatchUp,
  }),
];

/** Kills the follower while it catches up, and again while it recovers from that. */
async function killDuringCatchUp({ controls, role }: ScriptContext): Promise<void> {
  const catchUp = await lagFollower(controls, role);
  await catchUp.fire(true);
  await controls.wait(0.1);
  await controls.start('kill', { target: 'one', order: catchUp.nodes, again: true });
  await controls.stop('kill');
}
