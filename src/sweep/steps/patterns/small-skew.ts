/**
 * One clock is wrong by a fraction of a second. A node notices a jump of a minute, or passes it on
 * with its next message. A small error only makes it wait too briefly.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { defineStep } from '../../define-step.ts';
import { survivesOneLoss } from '../../planner/system.ts';
import { exceptNodes } from '../elections/stage.ts';
import { follows } from './declared.ts';
import { inRounds } from './rounds.ts';

/** Around the bounds that stores commonly assume. */
const offsetsMs = [-50, -200, -450, 50, 200, 450];
const skewSeconds = 1;

export const smallSkew = defineStep({
  name: 'small-skew',
  manual: {
    table: 'patterns',
    patterns: ['clock-bound-wait'],
    what: 'One clock is skewed by 50 to 450 ms',
    finds: "a bound on the clock's error is assumed and never measured",
  },
  target: 'one',
  group: 'timestamps',
  condition: 'clients use a node whose clock is skewed by less than a second',
  faults: [{ family: 'clock', target: 'one' }],
  // The pattern guarantees nothing unless most clocks are right.
  appliesTo: (role, run) =>
    survivesOneLoss(role) && role.servesClients && follows(role, run, ['clock-bound-wait']),
  async run({ cluster, until, controls, role }) {
    const { order, scope } = await controls.membersOf(role);
    const serving = exceptNodes(order, ...controls.environment.withoutClients);
    let requests = 0;
    await inRounds(controls, offsetsMs.length, async (round) => {
      const node = serving[round % serving.length]!;
      const { clockJumpMs } = controls.environment;
      const offsetMs = Math.max(-clockJumpMs, Math.min(clockJumpMs, offsetsMs[round]!));
      const skew = { mode: 'offset', offsetMs } as const;
      await cluster.inject('clock', { target: 'one', ...scope, order: [node], ...skew });
      const { requestsAt } = controls.traffic.fromNow();
      await until.elapsed(skewSeconds);
      requests += requestsAt.get(node) ?? 0;
      await cluster.heal('clock');
    });
    if (requests === 0)
      return controls.notReached('no client sent a request to a node with clock skew');
    controls.observe(`nodes with clock skew got ${counted(requests, 'request')}`);
  },
});
