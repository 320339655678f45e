/** The waits of the steps that hit the holder of a lock. */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { HolderRule } from '../../../core/model/event-rules.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { EventCounts } from '../../../run/events/rule-watch.ts';
import type { RuleContext } from './rule-step.ts';

export type HolderContext = RuleContext<HolderRule>;

/** A lock that is taken on demand is held only briefly. */
const holderPollMs = 2;
/** Long enough to prove that the old holder goes on, which takes two acts and a second. */
const overlapSeconds = 3;
const successorActs = 3;
const actSecondsMax = 30;

export interface Holder {
  readonly node: NodeId;
  /** From before the fault, which may take longer to install than a takeover does. */
  readonly before: EventCounts;
  readonly secondsSince: () => number;
}

export async function awaitHolder({ controls, watch, rule }: HolderContext): Promise<Holder> {
  const secondsMax = controls.timings.recoverySecondsMax();
  const hasHolder = (): boolean => watch.busyNodes(rule).length > 0;
  await controls.until(`a node logged ${rule.acquired}`, hasHolder, secondsMax, holderPollMs);
  const node = controls.random.pick(watch.busyNodes(rule));
  return { node, before: watch.counts(), secondsSince: controls.stopwatch() };
}

/**
 * Keeps the present faults until another node has taken the lock and has worked with it. Resolves
 * with what was seen, or with undefined if no node took over within `secondsMax`.
 */
export async function outlastHolder(
  { controls, watch, rule, roles, nodes }: HolderContext,
  { node: old, before, secondsSince }: Holder,
  secondsMax: number,
  { awaitsOverlap = true } = {},
): Promise<string | undefined> {
  const others = nodes.filter((node) => node !== old);
  const successor = (): NodeId | undefined =>
    watch.busyNodes(rule).includes(old)
      ? undefined
      : others.find((node) => watch.countSince(before, [rule.acquired], [node]) > 0);
  const seconds = successor() === undefined ? controls.stopwatch() : secondsSince;
  const hasEnded = await controls.waitFor(
    () => successor() !== undefined || controls.mustStop(),
    secondsMax,
  );
  const next = successor();
  if (!hasEnded || next === undefined) return undefined;
  const tookSeconds = seconds();
  const isSilent = !controls.faults.active.includes('kill');
  controls.timings.noteFailover(roles[0]!, { seconds: tookSeconds, isSilent });

  const acts = (): number => watch.countSince(before, rule.acted, others);
  const mayAct = watch.countSince(new Map(), rule.acted, nodes) > 0;
  if (awaitsOverlap || !mayAct) await controls.lastUntil(() => controls.mustStop(), overlapSeconds);
  if (mayAct)
    await controls.lastUntil(() => acts() >= successorActs || controls.mustStop(), actSecondsMax);
  const work = mayAct ? `, and acted ${counted(acts(), 'time')}` : '';
  return `${next} took over from ${old} after ${tookSeconds.toFixed(1)} s${work}`;
}

/** Like `outlastHolder`, for a fault without which the step has tested nothing. */
export async function requireTakeover(
  context: HolderContext,
  old: Holder,
  options?: Parameters<typeof outlastHolder>[3],
): Promise<boolean> {
  const { controls, roles } = context;
  const secondsMax = controls.timings.failoverSecondsMax(roles[0]!);
  const seen = await outlastHolder(context, old, secondsMax, options);
  if (seen !== undefined) controls.observe(seen);
  else if (!controls.mustStop()) {
    controls.timings.noteNoFailover(roles[0]!);
    const why = `no other node took over from ${old.node} within ${Math.round(secondsMax)} s`;
    controls.notReached(why, { isFinal: true });
  }
  return seen !== undefined;
}

/** Between two rounds. Resolves with whether to go on. */
export async function settleLock({ controls, watch }: HolderContext): Promise<boolean> {
  await watch.settle(controls.environment.signal, () => controls.mustStop());
  return !controls.mustStop();
}
