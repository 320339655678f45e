/**
 * Decides whether the faults of a moment leave a system bound to serve its clients.
 *
 * It is, if no fault may affect the nodes of a working set, and all other nodes are certainly away:
 * dead, paused, or cut off from that set in both directions. A node that is only half there proves
 * nothing. One that cannot hear its peers may depose every leader of a correct Raft without
 * pre-vote, and a leader with a full disk need not resign. `stalls.ts` judges those, for a system
 * that declares `stallSecondsMax`.
 */
import { fields } from '../../src/core/data/fields.ts';
import {
  type ClockSetback,
  clockSetbacksOf,
  lateSecondsAt,
} from '../../src/core/faults/clock-setbacks.ts';
import { nemesisTraitsOf } from '../../src/core/faults/nemesis-traits.ts';
import { firstStartFactor } from '../../src/core/faults/restarts.ts';
import type { Fault } from '../../src/core/faults/timeline.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { stepSpans } from '../../src/core/history/sweep-spans.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { linkBetween } from '../../src/core/model/ids.ts';
import { type FaultImpact, faultImpactsIn } from './disturbances.ts';
import type { ProgressLimits } from './progress-limits.ts';
import { type RecordedRole, rolesIn } from './roles.ts';
import { workingSet } from './working-set.ts';

export interface OwedService {
  /** The nodes that are up and connected, and those of them that serve clients. */
  readonly nodes: readonly string[];
  readonly servers: readonly string[];
  /** The members without which the others must serve, because of the promise `failover`. */
  readonly away: readonly string[];
  readonly faults: readonly FaultImpact[];
  readonly limitSeconds: number;
}

/** A fault, with what it has certainly done between `sureFromNs` and `sureToNs`. */
interface Condition extends FaultImpact {
  readonly sureFromNs: number;
  readonly sureToNs: number;
  readonly down: readonly string[];
  readonly cut: readonly string[];
  /** Members that dsp is bringing back. The others need no failover to do without them. */
  readonly removed: readonly string[];
}

export class ServiceDuty {
  readonly #conditions: readonly Condition[];
  readonly #roles: readonly RecordedRole[];
  readonly #limits: ProgressLimits;
  readonly #setbacks: readonly ClockSetback[];
  readonly #restartsNs: readonly number[];
  readonly #startNsMax: number;

  /** `marks` are the entries of nemeses and phases. */
  constructor(marks: readonly Entry[], nodes: readonly string[], limits: ProgressLimits) {
    const impacts = faultImpactsIn(marks, nodes);
    const replacements = impacts.flatMap(({ source }) => (replaces(source) ? [source!] : []));
    const stepStartsNs = stepSpans(marks).map(({ fromNs }) => fromNs);
    this.#conditions = impacts.flatMap((impact) => [
      conditionOf(impact, replacements),
      ...damageOf(impact, stepStartsNs),
    ]);
    this.#roles = rolesIn(marks, nodes);
    this.#limits = limits;
    this.#setbacks = clockSetbacksOf(impacts.flatMap(({ source }) => source ?? []));
    this.#restartsNs = impacts
      .filter(({ source, family }) => source && !nemesisTraitsOf(family).restartsNoNode)
      .map(({ toNs }) => toNs);
    this.#startNsMax = firstStartFactor * (marks.find(({ f }) => f === 'load')?.timeNs ?? 0);
  }

  /** The times at which `at` may change, in no order. */
  get changesNs(): number[] {
    return this.#conditions.flatMap((each) => [
      each.fromNs,
      each.sureFromNs,
      each.sureToNs,
      each.toNs,
    ]);
  }

  at(timeNs: number): OwedService | undefined {
    const faults = this.#conditions.filter(({ fromNs, toNs }) => fromNs <= timeNs && timeNs < toNs);
    const nodes = workingSet(this.#roles, faults);
    if (nodes === undefined) return undefined;
    const sure = faults.filter((each) => each.sureFromNs <= timeNs && timeNs < each.sureToNs);
    const removed = sure.flatMap((each) => each.removed);
    const away = this.#roles
      .flatMap((role) => role.nodes)
      .filter((node) => !nodes.includes(node) && !removed.includes(node));
    if (!away.every((node) => isAway(node, nodes, sure))) return undefined;
    const { healedSeconds, failover } = this.#limits;
    if (away.length > (failover?.awayMax ?? 0)) return undefined;
    if (away.some((node) => failover?.among?.includes(node) === false)) return undefined;
    const servers = this.#roles
      .flatMap((role) => (role.servesClients ? role.nodes : []))
      .filter((node) => nodes.includes(node));
    const usualSeconds = away.length === 0 ? healedSeconds : failover!.seconds;
    const limitSeconds =
      usualSeconds + lateSecondsAt(this.#setbacks, timeNs) + this.#startSecondsAt(timeNs);
    // A fault of a link that the working set does not include may still be on a request's path.
    const isExplained = faults.length === 0 || away.length + removed.length > 0;
    return isExplained ? { nodes, servers, away, faults, limitSeconds } : undefined;
  }

  /** Healing ends when a node runs, and the history does not say when it is ready. */
  #startSecondsAt(timeNs: number): number {
    const restartNs = Math.max(...this.#restartsNs.filter((each) => each <= timeNs));
    return Math.ceil(Math.max(0, restartNs + this.#startNsMax - timeNs) / nsPerSecond);
  }
}

function isAway(node: string, others: readonly string[], faults: readonly Condition[]): boolean {
  const cut = new Set(faults.flatMap((fault) => fault.cut));
  return (
    faults.some(({ down }) => down.includes(node)) ||
    others.every((other) => cut.has(linkBetween(node, other)) && cut.has(linkBetween(other, node)))
  );
}

const replaces = (fault: Fault | undefined): boolean =>
  fault?.outcome === 'installed' && fields(fault.start.invoke.value)['replaces'] === true;

/** `replacements` are the partitions that have opened all links but their own. */
function conditionOf(impact: FaultImpact, replacements: readonly Fault[]): Condition {
  const { source: fault, fromNs, toNs, index } = impact;
  const unsure = { sureFromNs: fromNs, sureToNs: toNs, down: [], cut: [], removed: [] };
  if (fault === undefined) return { ...impact, ...unsure, down: [...impact.touched!] };
  const { family, evidence, start, stop, next, outcome } = fault;
  const { after = {}, cut = [], links = [], isStaged } = evidence;
  if (family === 'member-change') return memberChangeOf({ ...impact, ...unsure }, fault);
  const replacement = replacements.find(
    (each) => each.family === family && each.start.invoke.index > index,
  )?.start;
  const endings = [stop, isStaged ? next : undefined, isStaged ? undefined : replacement];
  return {
    ...impact,
    ...unsure,
    ...(isStaged ? { touched: new Set([...cut, ...links]) } : {}),
    toNs: Math.min(toNs, (isStaged ? undefined : replacement?.completion?.timeNs) ?? Infinity),
    sureFromNs: start.completion?.timeNs ?? Infinity,
    sureToNs: Math.min(...endings.map((step) => step?.invoke.timeNs ?? Infinity)),
    down: Object.keys(after).filter((node) => after[node] === 'dead' || after[node] === 'paused'),
    cut: family === 'partition' && outcome === 'installed' && !fault.miss ? cut : [],
  };
}

/**
 * A majority of all nodes without the changed member is one of every configuration, whichever has
 * won. A removed member may disturb the others until healing begins, which stops it.
 */
function memberChangeOf(condition: Condition, { evidence, stop }: Fault): Condition {
  const members = Object.keys(evidence.after ?? {});
  if (members.length === 0) return condition;
  return {
    ...condition,
    touched: new Set(members),
    sureFromNs: stop?.invoke.timeNs ?? Infinity,
    removed: members,
  };
}

/** A node that has lost data may refuse to vote, also after healing, until its step has ended. */
function damageOf(impact: FaultImpact, stepStartsNs: readonly number[]): Condition[] {
  const { family, source, fromNs } = impact;
  const isEmptied = fields(source?.start.invoke.value)['disk'] === 'empty';
  if (!isEmptied && nemesisTraitsOf(family).discontinuity !== 'damage') return [];
  const toNs = stepStartsNs.find((startNs) => startNs > fromNs) ?? Infinity;
  return [{ ...impact, toNs, sureFromNs: toNs, sureToNs: toNs, down: [], cut: [], removed: [] }];
}
