/** The steps of a rule that one node at a time holds a lock. */
import { fields } from '../../../core/data/fields.ts';
import { hasSteps, type HolderRule } from '../../../core/model/event-rules.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { BasicFault } from '../../../run/sweeps/skipped-faults.ts';
import type { SweptSystem } from '../../planner/system.ts';
import type { Step, StepDefinition, StepManual } from '../../step.ts';
import { ruleStep } from './rule-step.ts';
import { type RuledNodes, ruledNodesOf } from './ruled-nodes.ts';
import {
  awaitHolder,
  type HolderContext,
  outlastHolder,
  requireTakeover,
  settleLock,
} from './takeover.ts';

type Holders = RuledNodes<HolderRule>;

/** The nemesis that holds a write. A sweep has it only if it has a holder. */
export const heldWrites = 'expired-lease';

const takeover = 'another node takes over the lock';
/** Each round holds another kind of request. */
const writeRoundsMax = 3;
/** For the successor to get the old holder's write. */
const deliverySeconds = 1;

const holdersOf = (system: SweptSystem): Holders[] =>
  ruledNodesOf(system).filter(
    (each): each is Holders =>
      each.rule.kind === 'one-at-a-time' && hasSteps(each.rule) && each.nodes.length > 1,
  );

const faultAt = (family: string, role: RoleNodes | undefined, target = 'one'): BasicFault => ({
  family,
  target,
  role,
});

const defineHolderSteps = (
  fields: Pick<StepDefinition, 'name' | 'family' | 'nemeses' | 'manuals'>,
  stepsOf: (definition: StepDefinition, holders: Holders) => Step[],
): StepDefinition => {
  const definition: StepDefinition = {
    ...fields,
    steps: (system) => holdersOf(system).flatMap((holders) => stepsOf(definition, holders)),
  };
  return definition;
};

const cutHolders = defineHolderSteps(
  {
    name: 'cut-holder',
    family: 'cut holders',
    nemeses: ['partition'],
    manuals: [
      {
        table: 'holders',
        ids: ['cut-holder:LOCK'],
        what: 'The holder of the lock LOCK is cut from all nodes until a successor has acted: once with closed connections, and once silently',
        finds: 'it ignores a failed renewal, or waits forever in one',
      },
      {
        table: 'holders',
        ids: ['cut-holder:LOCK:ROLE'],
        what: 'The holder of the lock LOCK is cut from ROLE alone, until a successor has acted',
        finds: 'it ignores a failed renewal, in a worker that needs its database to act',
      },
    ],
  },
  (own, holders) => {
    const { roles, callees } = holders;
    const faults = [faultAt('partition', roles[0])];
    const fromAll = ruleStep(own, holders, {
      faults,
      condition: takeover,
      seconds: 15,
      hasFamilyPerRule: true,
      run: cutFromAll,
    });
    // A holder that first asks its database for work acts only while it still reaches that.
    const fromOne = (callees.length > 1 ? callees : []).map((partner) =>
      ruleStep(own, holders, {
        faults,
        partner,
        seconds: 8,
        hasFamilyPerRule: true,
        run: (context) => cutFrom(context, partner),
      }),
    );
    return [fromAll, ...fromOne];
  },
);

/**
 * A closed connection ends a lock that belongs to a session. A silent cut does not, but it leaves
 * the holder's requests hanging, where it may wait without looking at its lease.
 */
async function cutFromAll(context: HolderContext): Promise<void> {
  const { cluster, controls, roles, allNodes } = context;
  const first = await awaitHolder(context);
  await cluster.isolate(first.node, { from: allNodes, mode: 'disconnect' });
  const wasReplaced = await requireTakeover(context, first);
  await cluster.heal('partition');
  if (!wasReplaced || !(await settleLock(context))) return;
  const second = await awaitHolder(context);
  await cluster.isolate(second.node, { from: allNodes, mode: 'blackhole' });
  const seen = await outlastHolder(context, second, controls.timings.failoverSecondsMax(roles[0]!));
  await cluster.heal('partition');
  const silent = seen ?? `${second.node} kept the lock`;
  controls.observe(`${controls.record.observed}; in a silent cut, ${silent}`);
}

async function cutFrom(context: HolderContext, partner: RoleNodes): Promise<void> {
  const { cluster, controls, roles } = context;
  const old = await awaitHolder(context);
  const secondsMax = controls.timings.electionSecondsMax(roles[0]!);
  await cluster.isolate(old.node, { from: partner.nodes, mode: 'blackhole' });
  const seen = await outlastHolder(context, old, secondsMax);
  await cluster.heal('partition');
  controls.observe(seen ?? `no node took over from ${old.node} for ${secondsMax.toFixed(1)} s`);
}

const holdWrites = defineHolderSteps(
  {
    name: 'late-write',
    family: 'late writes',
    nemeses: [],
    manuals: [
      {
        table: 'holders',
        ids: ['late-write:LOCK:ROLE'],
        what: 'A write to ROLE by the holder of the lock LOCK waits in the network until a successor has acted',
        finds: 'a write has no fencing token',
      },
    ],
  },
  (own, holders) =>
    holders.callees.map((partner) =>
      ruleStep(own, holders, {
        partner,
        faults: [faultAt(heldWrites, holders.roles[0]), faultAt('partition', holders.roles[0])],
        condition: "a holder's write arrives after its successor has acted",
        seconds: 15,
        run: (context) => holdWritesTo(context, partner),
      }),
    ),
);

async function holdWritesTo(context: HolderContext, partner: RoleNodes): Promise<void> {
  const { cluster, until, controls, nodes, allNodes } = context;
  for (let round = 0; round < writeRoundsMax; round++) {
    const holder = await awaitHolder(context);
    const fault = {
      holder: holder.node,
      senders: nodes,
      order: partner.nodes,
      isRepeated: round > 0,
    };
    if ((await controls.faults.attempt(heldWrites, fault)).type !== 'ok') {
      await controls.faults.stop(heldWrites);
      const why = `${holder.node} sent ${partner.name} no write that only a holder sends`;
      if (round === 0) controls.notReached(why, { isFinal: true });
      return;
    }
    await cluster.isolate(holder.node, { from: allNodes, mode: 'blackhole' });
    // The write goes on as soon as it can do harm, because servers close idle connections.
    const wasReplaced = await requireTakeover(context, holder, { awaitsOverlap: false });
    await cluster.heal('partition');
    const { value } = await controls.faults.heal(heldWrites);
    if (fields(fields(value)['evidence'])['isWriteLost'] === true)
      controls.notReached(
        `${partner.name} closed the connection of a held write; shorten the lease`,
      );
    await until.elapsed(deliverySeconds);
    if (!wasReplaced || !(await settleLock(context))) return;
  }
}

const hitHolders = (fault: 'pause' | 'kill', family: string, manual: StepManual): StepDefinition =>
  defineHolderSteps(
    { name: `${fault}-holder`, family, nemeses: [fault], manuals: [manual] },
    (own, holders) => [
      ruleStep(own, holders, {
        faults: [faultAt(fault, holders.roles[0])],
        condition: takeover,
        seconds: 8,
        async run(context) {
          const old = await awaitHolder(context);
          await context.cluster[fault](old.node);
          await requireTakeover(context, old);
          await context.cluster.heal(fault);
          // What the old holder does when it is back may cost its successor the lock.
          const seconds = context.controls.timings.outageSeconds(context.roles[0]!);
          await context.controls.lastUntil(() => context.controls.mustStop(), seconds);
        },
      }),
    ],
  );

/** A lock service that wakes up ends all leases at once, before their holders can renew them. */
const stopServices = defineHolderSteps(
  {
    name: 'stop-service',
    family: 'stopped services',
    nemeses: ['pause'],
    manuals: [
      {
        table: 'holders',
        ids: ['stop-service:LOCK:ROLE'],
        what: 'ROLE is paused for longer than a takeover of the lock LOCK takes',
        finds: 'no node campaigns again after an error',
      },
    ],
  },
  (own, holders) =>
    holders.callees
      .filter(({ faults }) => faults)
      .map((partner) =>
        ruleStep(own, holders, {
          partner,
          faults: [faultAt('pause', partner, 'all')],
          seconds: 12,
          async run(context) {
            const { cluster, controls, roles } = context;
            const old = await awaitHolder(context);
            const seconds = controls.timings.outageSeconds(roles[0]!) + 1;
            await cluster.pause(partner.nodes);
            await controls.lastUntil(() => controls.mustStop(), seconds);
            await cluster.heal('pause');
            const seen = await outlastHolder(context, old, seconds);
            const after = seen ?? `no other node took over from ${old.node}`;
            controls.observe(
              `${partner.name} was paused for ${seconds.toFixed(1)} s; then ${after}`,
            );
          },
        }),
      ),
);

/** The first measures the takeover, which the others have to outlast. */
export const holderSteps: readonly StepDefinition[] = [
  cutHolders,
  hitHolders('pause', 'paused holders', {
    table: 'holders',
    ids: ['pause-holder:LOCK'],
    what: 'The holder of the lock LOCK is paused until a successor has acted',
    finds: "when it wakes up, it deletes its successor's lock",
  }),
  holdWrites,
  hitHolders('kill', 'killed holders', {
    table: 'holders',
    ids: ['kill-holder:LOCK'],
    what: 'The holder of the lock LOCK is killed, and stays down until a successor has acted',
    finds: 'the lock never expires',
  }),
  stopServices,
];
