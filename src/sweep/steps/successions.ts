/** The steps that hit a leader, and then its successor as soon as that is known. */
import { fields } from '../../core/data/fields.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';
import { backingOf } from '../../core/model/seen-traffic.ts';
import { defineStep, type RoleStep, type ScriptContext } from '../define-step.ts';
import { hasPeerLinks, survivesOneLoss } from '../planner/system.ts';
import { awaitNewLeader } from './failover.ts';
import { nemesisSecondsMax } from './node-faults.ts';
import { aimAt } from './node-targets.ts';

const common = {
  family: 'successions',
  manual: {
    ids: ['kill-successor:leader', 'succession:leader'],
    what: 'The leader is replaced, and just after its election the successor is killed, or in `succession` cut off',
    condition: 'the fault hits a second leader',
  },
  target: 'leader',
  group: 'elections',
  columns: 'faults',
  condition: "the fault hits the leader's successor too",
  seconds: 5,
  appliesTo: (role) => hasPeerLinks(role) && survivesOneLoss(role),
} satisfies Partial<RoleStep>;

export const successions = [
  defineStep({
    ...common,
    name: 'kill-successor',
    faults: [
      { family: 'kill' },
      // Two nodes are down at once.
      { family: 'kill', target: ({ nodes }) => (nodes.length < 5 ? 'majority' : 'leader') },
    ],
    run: killNewLeader,
  }),
  defineStep({
    ...common,
    name: 'succession',
    faults: [{ family: 'succession' }, { family: 'partition', target: 'leader-alone' }],
    run: cutSuccessiveLeaders,
  }),
];

async function killNewLeader({ cluster, load, controls, role }: ScriptContext): Promise<void> {
  const members = await controls.membersOf(role);
  const old = members.leader;
  await cluster.inject('kill', aimAt('leader', members));
  load.surge();
  if (old !== undefined && (await awaitNewLeader(controls, role, old)) !== undefined) {
    const second = await controls.start('kill', aimAt('leader', members));
    const { hitsLeader, leader } = evidenceOf(second.value);
    if (hitsLeader === true) controls.observe(`${leader} took over from ${old}, and was killed`);
  } else controls.miss('no other node became the leader');
  load.usual();
  await cluster.heal('kill');
}

async function cutSuccessiveLeaders({ cluster, controls, role }: ScriptContext): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  // All elections must fit into one operation of the nemesis.
  const termsMs = controls.timings.slowness > 1 ? [100, 5] : [100, 5, 30];
  const electionSeconds = Math.min(
    controls.timings.electionSecondsMax(role) * 1.5,
    nemesisSecondsMax,
  );
  const { value } = await controls.start('succession', {
    termsMs,
    withFollower: termsMs.map(() => false),
    ...scope,
    ...backingOf(role),
    order,
    mayLackGenerations: true,
    comparesClaims: true,
    electionMs: Math.ceil(1000 * electionSeconds),
  });
  // The evidence has an item for each leader that was cut off.
  const leaders = [fields(value)['evidence']].flat().map((term) => String(fields(term)['leader']));
  if (leaders.length > 1)
    controls.observe(`the leaders ${leaders.join(', ')} were cut off in turn`);
  await cluster.heal('succession');
}
