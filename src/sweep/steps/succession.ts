/** The step that cuts off a leader, and then each successor as soon as that is known. */
import { fields } from '../../core/data/fields.ts';
import { backingOf } from '../../core/model/seen-traffic.ts';
import { defineStep, type ScriptContext } from '../define-step.ts';
import { hasPeerLinks, survivesOneLoss } from '../planner/system.ts';
import { nemesisSecondsMax } from './node-faults.ts';

export const succession = defineStep({
  name: 'succession',
  manual: {
    what: 'Three leaders are cut off in turn, each just after its election',
    condition: 'the fault hits a second leader',
  },
  family: 'successions',
  target: 'leader',
  group: 'elections',
  columns: 'faults',
  faults: [{ family: 'succession' }, { family: 'partition', target: 'leader-alone' }],
  condition: "the fault hits the leader's successor too",
  seconds: 5,
  appliesTo: (role) => hasPeerLinks(role) && survivesOneLoss(role),
  run: cutSuccessiveLeaders,
});

async function cutSuccessiveLeaders({ cluster, controls, role }: ScriptContext): Promise<void> {
  const { order, scope } = await controls.membersOf(role);
  // All elections must fit into one operation of the nemesis.
  const termsMs = controls.timings.slowness > 1 ? [100, 5] : [100, 5, 30];
  const electionSeconds = Math.min(
    controls.timings.electionSecondsMax(role) * 1.5,
    nemesisSecondsMax,
  );
  const { value } = await controls.faults.start('succession', {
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
