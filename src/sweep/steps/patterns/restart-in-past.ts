/**
 * A clock that is ahead pulls the timestamps of all nodes forward. It is corrected while they are
 * all down, so only their disks can tell them which timestamps they have given.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { clockJumpMs } from '../node-faults.ts';
import { exceptNodes } from '../elections/stage.ts';
import type { Scenario } from '../script.ts';
import { follows } from './declared.ts';

export const restartInPast: Scenario = {
  name: 'restart-in-past',
  target: 'all',
  group: 'timestamps',
  condition: 'the nodes restart at an earlier date than a clock showed at their last writes',
  faults: [
    { family: 'clock', target: 'one' },
    { family: 'kill', target: 'all' },
  ],
  appliesTo: (role, run) => follows(role, run, ['hybrid-clock']),
  whyNot: (_, { resolved }) =>
    resolved.sweep?.skip?.some((word) => /^clock-(?:ahead|back)/.test(word))
      ? 'it includes a jump of a clock, which is skipped'
      : undefined,
  async run({ cluster, controls, role }) {
    const { environment, timings, traffic } = controls;
    const { order, scope } = await controls.membersOf(role);
    // The last one is the leader, if that serves clients.
    const node = exceptNodes(order, ...environment.withoutClients).at(-1)!;
    const skew = { mode: 'offset', offsetMs: clockJumpMs };
    await cluster.inject('clock', { target: 'one', ...scope, order: [node], ...skew });
    const writesBefore = traffic.writes;
    await controls.waitForWrites(20, timings.outageSeconds(role));
    const writes = traffic.writes - writesBefore;
    const seconds = controls.stopwatch();
    await cluster.inject('kill', { target: 'all', ...scope, order });
    await cluster.heal('clock');
    await cluster.heal('kill');
    if (writes === 0) return controls.notReached(`no write succeeded while ${node} was ahead`);
    if (1000 * seconds() > clockJumpMs)
      return controls.notReached('the restart took longer than the clock was ahead');
    const evidence = `${node} was a minute ahead during ${counted(writes, 'write')}; all nodes then restarted at the right date`;
    controls.observe('scenario', evidence);
  },
};
