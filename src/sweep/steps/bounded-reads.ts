/**
 * The steps that test `reads: { staleMsMax }`. Other faults may be shorter than the bound, and the
 * load soon leaves a key behind, so no read there needs to be that old.
 */
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import { counted } from '../../../checkers/claims/shown.ts';
import { isClient, type Entry, type Key } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { backingOf } from '../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { boundSteps } from '../../core/promises/reads.ts';
import { runRound } from '../audit/round.ts';
import type { StepControls } from '../controls.ts';
import { defineStep, type RoleStep, type ScriptContext } from '../define-step.ts';
import { hasPeerLinks, survivesOneLoss, type SweptSystem } from '../planner/system.ts';
import { awaitWritesElsewhere } from './failover.ts';

const writesWanted = 20;
/** A longer wait would be most of a sweep. */
const boundSecondsMax = 300;

/** Undefined without a bound, and for a workload that takes none. */
function boundSecondsOf({ plan, resolved }: SweptSystem): number | undefined {
  if (!('stale-ms-max' in resolved.workload.options)) return undefined;
  const reads = plan.promises?.values.reads;
  return typeof reads === 'object' ? reads.staleMsMax / 1000 : undefined;
}

const mayCutOff = (role: RoleNodes, { resolved }: SweptSystem): boolean =>
  hasPeerLinks(role) && role.nodes.length > 1 && !resolved.sweep!.unpromised?.['partition'];

const common = {
  family: 'bounded reads',
  manual: {
    ids: ['cut-off-reads:follower', 'late-reads:all'],
    what: 'Under `reads: { staleMsMax }`, keys are written and then read at every node once the bound has passed. With `cut-off-reads`, one node is cut off for all that time',
  },
  group: 'bounded reads',
  condition: 'written keys are read once the bound has passed',
  whyNot: (_role, system) =>
    boundSecondsOf(system)! > boundSecondsMax
      ? `a step waits for a bound of at most ${boundSecondsMax} s`
      : undefined,
} satisfies Partial<RoleStep>;

export const boundedReads = [
  defineStep({
    ...common,
    name: boundSteps.cutOff,
    target: (role) => (survivesOneLoss(role) ? ['follower', 'leader'] : ['follower']),
    faults: [{ family: 'partition', target: 'one' }],
    appliesTo: (role, system) => boundSecondsOf(system) !== undefined && mayCutOff(role, system),
    run: readAtCutOffNode,
  }),
  defineStep({
    ...common,
    name: boundSteps.connected,
    target: 'all',
    faults: [],
    appliesTo: (role, system) =>
      boundSecondsOf(system) !== undefined && role.servesClients && !mayCutOff(role, system),
    run: ({ controls }) => readAfterBound(controls),
  }),
];

async function readAtCutOffNode({ cluster, controls, role, target }: ScriptContext): Promise<void> {
  const members = await controls.membersOf(role);
  const order = target === 'leader' ? members.order.toReversed() : members.order;
  const aim = { ...members.scope, ...backingOf(role), order };
  await cluster.inject('partition', { shape: 'one', mode: 'blackhole', ...aim });
  if ((await awaitWritesElsewhere(controls, role, order[0]!)) > 0)
    await readAfterBound(controls, order[0]);
  else controls.miss(`no write was accepted without ${order[0]}`);
  await cluster.heal('partition');
}

async function readAfterBound(controls: StepControls, cutOff?: NodeId): Promise<void> {
  const { environment } = controls;
  const { reads } = environment.promises;
  const { readOf } = environment.workload;
  if (typeof reads !== 'object' || readOf === undefined)
    return controls.miss('the workload cannot read a given key');
  const keys = await keysWrittenNext(controls);
  if (keys.length === 0) return;
  controls.load.lull();
  await controls.lastUntil(() => controls.mustStop(), reads.staleMsMax / 1000);
  const nodes = environment.roles
    .flatMap((role) => (role.servesClients ? role.nodes : []))
    .filter((node) => !environment.withoutClients.includes(node));
  const results = await runRound(controls, { keys, nodes, threadsPerNode: 2, operationOf: readOf });
  controls.load.usual();
  if (cutOff && nodes.includes(cutOff) && !results.some((each) => each.completion.node === cutOff))
    return controls.miss(`no client sent a request to ${cutOff}`);
  const during = cutOff === undefined ? '' : `, while ${cutOff} was cut off`;
  controls.observe(
    `${counted(keys.length, 'key')} were read ${reads.staleMsMax} ms after their writes${during}`,
  );
}

async function keysWrittenNext(controls: StepControls): Promise<Key[]> {
  const keys = new Set<Key>();
  const noteWrite = (entry: Entry): void => {
    const isWrite = isClient(entry.process) && !isRead(operationKindOf(entry));
    if (isWrite && entry.type === 'ok' && entry.key !== undefined) keys.add(entry.key);
  };
  const { listeners } = controls.environment;
  listeners.add(noteWrite);
  using _listener = { [Symbol.dispose]: () => void listeners.delete(noteWrite) };
  return (await controls.load.requireWrites(writesWanted)) ? [...keys] : [];
}
