/** The steps that freeze nodes for longer than their peers wait for them. */
import { defineStep, type StepAim } from '../define-step.ts';
import { conditionFor, ofLivingLeader, outlastLeader, type Expectation } from './failover.ts';
import { aimAt, among, effectOnNodes } from './node-targets.ts';

const expectationOf = ({ role, target, failsOver }: StepAim): Expectation | undefined =>
  target === 'leader' && failsOver ? ofLivingLeader(role) : undefined;

export const pauses = defineStep({
  name: 'pause',
  manual: {
    ids: ['pause:majority'],
    what: 'The nodes freeze, and later resume',
    condition:
      'for the `leader`, a new leader accepts a write, and after that a client still sends a request to the old one',
  },
  family: 'pauses',
  target: among(['leader', 'all', 'majority', 'follower']),
  group: 'nodes',
  columns: 'faults',
  faults: [{ family: 'pause' }],
  seconds: 3,
  traits: (aim) => ({
    condition: conditionFor(expectationOf(aim)),
    effect: effectOnNodes(aim.role, aim.target),
    ...(aim.target === 'leader' && { occasion: 'election' }),
  }),
  async run(context) {
    const { cluster, until, controls, role, target } = context;
    const fault = await controls.faults.start(
      'pause',
      aimAt(target, await controls.membersOf(role)),
    );
    if (target === 'leader') await outlastLeader(controls, role, expectationOf(context), fault);
    else await until.elapsed(controls.timings.outageSeconds(role));
    await cluster.heal('pause');
  },
});
