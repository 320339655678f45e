/**
 * A clock that is ahead pulls the timestamps of all nodes forward. It is corrected while they are
 * all down, so only their disks can tell them which timestamps they have given.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { kindOfStep } from '../../../core/model/step-id.ts';
import { defineStep } from '../../define-step.ts';
import { exceptNodes } from '../elections/stage.ts';
import { follows } from './declared.ts';

export const restartInPast = defineStep({
  name: 'restart-in-past',
  manual: {
    table: 'patterns',
    patterns: ['hybrid-clock'],
    what: 'One clock is a minute ahead, and is corrected while all nodes are down',
    finds: 'timestamps go back after a restart',
  },
  target: 'all',
  group: 'timestamps',
  condition: 'the nodes restart at an earlier time than a clock showed at their last writes',
  faults: [
    { family: 'clock', target: 'one' },
    { family: 'kill', target: 'all' },
  ],
  whyNot: (_, { resolved }) =>
    resolved.sweep?.skip?.some((word) => ['clock-ahead', 'clock-back'].includes(kindOfStep(word)))
      ? { cause: 'skipped', why: 'it includes a jump of a clock, which is skipped' }
      : undefined,
  appliesTo: (role, run) => follows(role, run, ['hybrid-clock']),
  async run({ cluster, controls, role }) {
    const { environment, timings, traffic } = controls;
    const { order, scope } = await controls.membersOf(role);
    // The last one is the leader, if that serves clients.
    const node = exceptNodes(order, ...environment.withoutClients).at(-1)!;
    const { clockJumpMs } = environment;
    const skew = { mode: 'offset', offsetMs: clockJumpMs } as const;
    await cluster.inject('clock', { target: 'one', ...scope, order: [node], ...skew });
    const writesBefore = traffic.writes;
    await controls.load.work(
      timings.outageSeconds(role),
      () => traffic.writes >= writesBefore + 20,
    );
    const writes = traffic.writes - writesBefore;
    const seconds = controls.stopwatch();
    await cluster.inject('kill', { target: 'all', ...scope, order });
    await cluster.heal('clock');
    await cluster.heal('kill');
    if (writes === 0) return controls.notReached(`no write succeeded while ${node} was ahead`);
    if (1000 * seconds() > clockJumpMs)
      return controls.notReached('the restart took longer than the clock was ahead');
    const evidence = `${node} was ${clockJumpMs / 1000} s ahead during ${counted(writes, 'write')}; all nodes then restarted with the correct time`;
    controls.observe(evidence);
  },
});
