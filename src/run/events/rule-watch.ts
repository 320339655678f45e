/**
 * Follows the rules of a run while it runs, so that steps can find a holder, and recoveries can
 * wait for what a rule still expects. It decides no verdict: checkers judge the traces again.
 */
import { type Continuity, continuityOf } from '../../../checkers/observed/continuity.ts';
import { ownExit } from '../../core/event-rules/node-conditions.ts';
import { judgeOfRule } from '../../core/event-rules/rule-invariant.ts';
import type { RuleJudge } from '../../core/event-rules/rule-judge.ts';
import type { Entry } from '../../core/history/entry.ts';
import { eventsOfRule, type PlannedRule } from '../../core/model/event-rules.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { isObserved, type Observed } from '../../core/model/observed.ts';
import { hasFixedBound, patienceSeconds, type Plan } from '../../core/model/plan.ts';
import type { ObservedEvent } from '../../core/seams/events.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import { type Clock, nsPerMs, nsPerSecond, sleep, type TrueTimeNs } from '../../core/time.ts';
import { faultEventsOf } from './fault-events.ts';
import type { ObservedNode } from './observed-node.ts';
import type { TraceRecorder } from './recorder.ts';

const pollNs = 100 * nsPerMs;
/** The live judge leaves the newest events for later. */
const liveJudgeLagNs = 600 * nsPerMs;

/**
 * A plan of an earlier version may lack the invariant of a pattern's rule. One that is still being
 * made lists no invariants yet.
 */
export const isPlanned = ({ eventRules = [], invariants }: Plan, { name }: PlannedRule): boolean =>
  (invariants?.includes(name) ?? true) || eventRules.some((rule) => rule.name === name);

/** Undefined if no rule applies. Call it before the first node starts. */
export function watchRules(
  plan: Plan,
  nemeses: readonly Nemesis[],
  recorder: TraceRecorder,
  clock: Clock,
): RuleWatch | undefined {
  const nodes = recorder.nodes.filter(({ declaration }) =>
    declaration.rules.some((rule) => isPlanned(plan, rule)),
  );
  return nodes.length === 0 ? undefined : new RuleWatch({ plan, nemeses, recorder, clock, nodes });
}

/** Nothing waits for a rule about values, so the run need not remember them. */
const isAwaited = (rule: PlannedRule): boolean => !('field' in rule);

export type EventCounts = ReadonlyMap<string, number>;

interface WatchedRun {
  readonly plan: Plan;
  readonly nemeses: readonly Nemesis[];
  readonly recorder: TraceRecorder;
  readonly clock: Clock;
  readonly nodes: readonly ObservedNode[];
}

export class RuleWatch {
  readonly #run: WatchedRun;
  readonly #continuity: Continuity = continuityOf([], 'none');
  /** By the rule's name, and then by the group of nodes that it compares. */
  readonly #judges = new Map<string, Map<string, RuleJudge>>();
  /** By event and node. */
  readonly #counts = new Map<string, number>();
  /** The nemeses that may be ending a node. */
  readonly #crashes = new Set<string>();

  constructor(run: WatchedRun) {
    this.#run = run;
    run.recorder.listeners.add((event) => isObserved(event) && this.#note(event));
  }

  noteEntry(entry: Entry): void {
    const { nodes, nemeses, recorder } = this.#run;
    if (typeof entry.process === 'number') return;
    for (const node of nodes)
      for (const event of faultEventsOf(entry, node.id, nemeses)) this.#record(node, event);
    recorder.mayNodesExit = this.#crashes.size > 0;
  }

  /** For `countSince`. */
  counts(): EventCounts {
    return new Map(this.#counts);
  }

  /** How often these nodes have logged these events since `before` was taken. */
  countSince(before: EventCounts, events: readonly string[], nodes: readonly NodeId[]): number {
    const keys = events.flatMap((event) => nodes.map((node) => `${event} ${node}`));
    const gainOf = (key: string): number => (this.#counts.get(key) ?? 0) - (before.get(key) ?? 0);
    return keys.reduce((sum, key) => sum + gainOf(key), 0);
  }

  /** The nodes that hold the rule's lock, or that have begun something and not ended it. */
  busyNodes({ name }: PlannedRule): readonly NodeId[] {
    return [...(this.#judges.get(name)?.values() ?? [])].flatMap(
      (each) => each.busyNodes?.() ?? [],
    );
  }

  /**
   * Waits until each election has one holder, and all that had begun has ended. No fault may be
   * active. If the time runs out, the traces say so.
   */
  async settle(signal: AbortSignal, mustStop: () => boolean): Promise<void> {
    const { plan, clock, nodes, recorder } = this.#run;
    const seconds = hasFixedBound(plan) ? plan.recoveryBoundSeconds : patienceSeconds;
    recorder.poll();
    const sinceNs = clock.now();
    const isPending = (): boolean =>
      this.#allJudges().some((judge) => judge.isPending?.(sinceNs, clock.now()));
    const pause = (ns: number): Promise<void> => sleep(clock, ns, signal).catch(() => {});
    if (!isPending()) return;
    while (isPending() && clock.now() - sinceNs < seconds * nsPerSecond) {
      if (signal.aborted || mustStop()) return;
      await pause(pollNs);
    }
    if (isPending()) {
      for (const node of nodes) node.recordPossibleReleases();
      for (const node of nodes) this.#record(node, { event: 'wait-expired' }, sinceNs);
    }
    await pause(liveJudgeLagNs);
  }

  #record(node: ObservedNode, event: ObservedEvent, sinceNs?: TrueTimeNs): void {
    node.record(event, { source: 'dsp', sinceNs: sinceNs ?? this.#run.clock.now() });
  }

  #note(event: Observed): void {
    const { plan, nodes } = this.#run;
    const { declaration } = nodes.find(({ id }) => id === event.node) ?? {};
    if (declaration === undefined) return;
    this.#continuity.note(event);
    const key = `${event.event} ${event.node}`;
    this.#counts.set(key, (this.#counts.get(key) ?? 0) + 1);
    if (event.event === 'fault-began' && event.kind !== 'link' && event.family !== ownExit)
      this.#crashes.add(event.family);
    if (event.event === 'fault-ended') this.#crashes.delete(event.family);
    if (event.event === 'wait-expired')
      for (const judge of this.#allJudges()) judge.onOverdue?.(event);
    for (const rule of declaration.rules)
      if (isAwaited(rule) && eventsOfRule(rule).includes(event.event) && isPlanned(plan, rule))
        this.#judgeOf(rule, event).onEvent(event);
  }

  #judgeOf(rule: PlannedRule, { seen: { group = '' } }: Observed): RuleJudge {
    const isUsers = this.#run.plan.eventRules?.some(({ name }) => name === rule.name);
    const judges = this.#judges.getOrInsertComputed(rule.name, () => new Map<string, RuleJudge>());
    return judges.getOrInsertComputed(isUsers ? '' : group, () =>
      judgeOfRule(rule, { ...this.#continuity, countCase() {} }),
    );
  }

  #allJudges(): RuleJudge[] {
    return Array.from(this.#judges.values().flatMap((judges) => judges.values()));
  }
}
