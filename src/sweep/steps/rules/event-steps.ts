/**
 * The steps of the other rules. They hit a node just after it has logged the rule's first event, or
 * its partners before the next one.
 *
 * Messages usually follow each other faster than dsp can read a line and react. So these steps slow
 * the links down, and they cut before they crash: a node that gets no further message is still just
 * after its event, and has the time to store it. Only then does a loss prove anything, unless the
 * user has declared when the line is logged. Such a node crashes at once, before a late sync.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { storeSeconds } from '../../../core/event-rules/node-conditions.ts';
import { eventsOfRule } from '../../../core/model/event-rules.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { SweptSystem } from '../../planner/system.ts';
import type { StepDefinition } from '../../step.ts';
import { inRounds } from '../patterns/rounds.ts';
import { type RuleContext, ruleStep } from './rule-step.ts';
import { type RuledNodes, ruledNodesOf } from './ruled-nodes.ts';

const slowLink = { kind: 'delay', latencyMs: 60, jitterMs: 50 } as const;
const eventSecondsMax = 30;
const eventPollMs = 2;
const idleSeconds = 1.3 * storeSeconds;
const idleSecondsMax = 8;
const downSeconds = 1;
const crashRounds = 4;
/** Short cuts lose single messages: the one after the event, and the event's own at a partner. */
const shortCuts = { count: 12, seconds: 0.15 };

const rulesOf = (system: SweptSystem): RuledNodes[] =>
  ruledNodesOf(system).filter(({ rule }) => rule.kind !== 'one-at-a-time');

const firstEventOf = ({ rule }: RuledNodes): string => eventsOfRule(rule)[0]!;

const crashAfter: StepDefinition = {
  name: 'crash-after',
  manuals: [
    {
      table: 'events',
      ids: ['crash-after:RULE'],
      what: 'A node that has just logged the first event of the rule RULE is cut off, and crashes once it is idle. Every second round takes all nodes that log that event',
      finds: 'a promise or a vote is not on disk',
    },
  ],
  family: 'crashes after events',
  nemeses: ['kill', 'partition', 'slow-link'],
  steps: (system) =>
    rulesOf(system).map((ruled) =>
      ruleStep(crashAfter, ruled, {
        faults: [{ family: 'kill', target: 'one', role: ruled.roles[0] }],
        optionalFaults: ['partition', 'slow-link', 'power-loss'],
        condition: `a node crashes after ${firstEventOf(ruled)}`,
        seconds: 15,
        hasFamilyPerRule: true,
        // Peers may tell a single node what it has forgotten, so every second round takes all.
        run: (context) =>
          crashInRounds(context, (node, round) => (round % 2 === 0 ? [node] : context.nodes)),
      }),
    ),
};

const crashPartner: StepDefinition = {
  name: 'crash-partner',
  manuals: [
    {
      table: 'events',
      ids: ['crash-partner:RULE:ROLE'],
      what: 'A node logs the first event of the rule RULE, and ROLE, which it talks to, crashes just after that. Without another role, its peers do',
      finds: 'a coordinator forgets a transaction',
    },
  ],
  family: 'crashed partners',
  nemeses: ['kill', 'partition', 'slow-link'],
  steps: (system) =>
    rulesOf(system).flatMap((ruled) => {
      const others = new Set([...ruled.callers, ...ruled.callees].filter(({ faults }) => faults));
      // Without another role, the partners are the node's peers.
      const partners = others.size === 0 && ruled.nodes.length > 1 ? [undefined] : [...others];
      return partners.map((partner: RoleNodes | undefined) =>
        ruleStep(crashPartner, ruled, {
          partner,
          faults: [{ family: 'kill', target: 'one', role: partner ?? ruled.roles[0] }],
          optionalFaults: ['partition', 'slow-link', 'power-loss'],
          condition: `a partner crashes after ${firstEventOf(ruled)}`,
          seconds: 15,
          run: (context) =>
            crashInRounds(context, (node) => partner?.nodes ?? except(ruled.nodes, node)),
        }),
      );
    }),
};

const cutAfter: StepDefinition = {
  name: 'cut-after',
  manuals: [
    {
      table: 'events',
      ids: ['cut-after:RULE'],
      what: 'Twelve short cuts and a long one each follow the first event of the rule RULE',
      finds:
        'a message is handled although the one before it was lost; a participant decides alone',
    },
  ],
  family: 'cuts after events',
  nemeses: ['partition', 'slow-link'],
  steps: (system) =>
    rulesOf(system)
      .filter(() => system.topology.nodes.length > 1)
      .map((ruled) =>
        ruleStep(cutAfter, ruled, {
          faults: [{ family: 'partition', target: 'one', role: ruled.roles[0] }],
          optionalFaults: ['slow-link'],
          condition: `a node loses a partner after ${firstEventOf(ruled)}`,
          seconds: 12,
          run: cutInTurn,
        }),
      ),
};

export const eventSteps: readonly StepDefinition[] = [crashAfter, cutAfter, crashPartner];

const except = (nodes: readonly NodeId[], ...others: readonly NodeId[]): NodeId[] =>
  nodes.filter((node) => !others.includes(node));

async function slowDown({ controls, allNodes }: RuleContext): Promise<void> {
  const { environment } = controls;
  if (allNodes.length < 2 || !environment.canInject('slow-link')) return;
  await controls.faults.attempt('slow-link', {
    ...slowLink,
    target: 'all',
    order: allNodes,
    senders: environment.faultNodes,
  });
}

/** Resolves with a node that has just logged the rule's first event. */
async function awaitEvent(context: RuleContext): Promise<NodeId> {
  const { controls, watch, nodes } = context;
  const event = firstEventOf(context);
  const before = watch.counts();
  const order = controls.random.shuffle(nodes);
  const logger = (): NodeId | undefined =>
    order.find((node) => watch.countSince(before, [event], [node]) > 0);
  const hasLogged = (): boolean => logger() !== undefined;
  await controls.until(`a node logged ${event}`, hasLogged, eventSecondsMax, eventPollMs);
  return logger()!;
}

async function crashInRounds(
  context: RuleContext,
  victimsOf: (node: NodeId, round: number) => readonly NodeId[],
): Promise<void> {
  const { cluster, until, load, controls, watch, rule, allNodes, binding } = context;
  const { environment } = controls;
  let cases = 0;
  await inRounds(controls, crashRounds, async (round) => {
    await slowDown(context);
    const node = await awaitEvent(context);
    const wanted = victimsOf(node, round);
    const victims = mayAllCrash(context, 'kill', wanted) ? wanted : wanted.slice(0, 1);
    load.hold();
    const groups = [...victims.map((each) => [each]), except(allNodes, ...victims)];
    const cut = { groups: groups.filter(({ length }) => length > 0), mode: 'disconnect' } as const;
    if (allNodes.length > 1 && environment.canInject('partition'))
      await controls.faults.attempt('partition', { ...cut, order: allNodes });
    const isAtOnce = binding === 'all' || (binding === 'some' && round < crashRounds / 2);
    if (!isAtOnce) await awaitIdle(context);
    if (rule.kind !== 'every-gets' || watch.busyNodes(rule).length > 0) cases += 1;
    const losesPower =
      environment.canInject('power-loss') && mayAllCrash(context, 'power-loss', victims);
    await (losesPower ? cluster.losePower(victims) : cluster.kill(victims));
    await until.elapsed(downSeconds);
    await cluster.heal();
    load.usual();
  });
  if (cases > 0) controls.observe(`${counted(cases, 'round')} followed ${firstEventOf(context)}`);
  else controls.notReached(`each ${firstEventOf(context)} had ended before the crash`);
}

/** The user's skips and the system's promises may allow only the crash of one node. */
function mayAllCrash({ controls }: RuleContext, family: string, nodes: readonly NodeId[]): boolean {
  const target = nodes.length > 1 ? 'all' : 'one';
  const { environment } = controls;
  const byRole = environment.faultRoles.map((role) =>
    environment.nodesAllowing({ family, target: role.nodes.length > 1 ? target : 'all', role }),
  );
  return nodes.every((node) => byRole.some((allowed) => allowed.includes(node)));
}

/** Waits until no node has logged an event of the rule for long enough to have stored the last. */
async function awaitIdle({ controls, watch, rule, allNodes }: RuleContext): Promise<void> {
  const seconds = controls.stopwatch();
  for (let isBusy = true; isBusy && seconds() < idleSecondsMax;) {
    const before = watch.counts();
    const hasLogged = (): boolean => watch.countSince(before, eventsOfRule(rule), allNodes) > 0;
    isBusy = await controls.waitFor(hasLogged, idleSeconds);
  }
}

async function cutInTurn(context: RuleContext): Promise<void> {
  const { cluster, until, controls, roles, nodes, allNodes } = context;
  await slowDown(context);
  let cuts = 0;
  for (; cuts <= shortCuts.count && !controls.mustStop(); cuts++) {
    const node = await awaitEvent(context);
    const isLast = cuts === shortCuts.count;
    const side = cuts % 2 === 0 ? node : controls.random.pick(nodes);
    await cluster.isolate(side, { from: allNodes, mode: 'disconnect' });
    // The last one outlasts the partners' timeouts and retries.
    await until.elapsed(isLast ? 2 * controls.timings.outageSeconds(roles[0]!) : shortCuts.seconds);
    await cluster.heal('partition');
  }
  await cluster.heal();
  controls.observe(`${counted(cuts, 'cut')} followed ${firstEventOf(context)}`);
}
