/**
 * Judges that a lock has one holder at a time, and that it has one again after a fault.
 *
 * The order in which lines arrive proves nothing. A holder that buffers its output may print `job
 * starts` at 1 s and lose the lock at 2 s, and dsp reads both at 9 s, long after its successor's
 * line. So an act is late only if it was written after the successor's line had arrived.
 *
 * One late act is not enough either: a holder may stand still between its check and its line, or
 * log the end of a request that was under way. It must keep acting for a second.
 */
import type { HolderRule } from '../model/event-rules.ts';
import type { NodeId } from '../model/ids.ts';
import type { ObservedStamp } from '../model/observed.ts';
import { type Caveat, type InvariantResult, stalled, violated } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { nsPerSecond } from '../time.ts';
import type { FaultSpan } from './node-conditions.ts';
import { limitCaveat, openKeysMax } from './kept-events.ts';
import { isCertainlyHigher } from './numbers.ts';
import { evidenceOf, keyText, type RuleEvent, secondsText } from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';
import { latestOf, type Lock, type Tenure, Tenures } from './tenures.ts';

const overlapNsMin = nsPerSecond;
/** A release that is later than this, and may have waited in a buffer, leaves the run undecided. */
const doubtfulNs = 3 * nsPerSecond;
/** A pause that ends this shortly before a takeover may still have caused it. */
const takeoverNs = 2 * nsPerSecond;
/** How long a holder may take to notice that it has lost the lock in a pause. */
const noticeNs = 60 * nsPerSecond;
/** A lock that is held for this long at the first fault, and was never released, is an election. */
const standingSeconds = 2;
/** A holder whose last line is older than this when a recovery begins must act again. */
const silenceNs = 2 * nsPerSecond;

export class OneAtATime implements RuleJudge {
  readonly #rule: HolderRule;
  readonly #group: ObservedGroup;
  readonly #tenures: Tenures;
  /** The locks that must have a holder. Undefined until the first fault. */
  #standing: Set<Lock> | undefined;
  #uncountedTakeovers = 0;
  #undecided: Caveat | undefined;
  #silence: Caveat | undefined;
  #excused: Caveat | undefined;
  #unproved: Caveat | undefined;

  constructor(rule: HolderRule, group: ObservedGroup) {
    this.#rule = rule;
    this.#group = group;
    this.#tenures = new Tenures(rule);
  }

  onEvent(event: RuleEvent): InvariantResult | undefined {
    this.#findStanding();
    const change = this.#tenures.add(event);
    if (change === undefined) return undefined;
    const { lock, tenure, kind } = change;
    if (kind !== 'released')
      for (const other of lock.values()) if (other !== tenure) this.#noteSuccessor(other, tenure);
    this.#countTakeovers();
    if (kind === 'released')
      return this.#tenures.hasActs ? undefined : this.#judgeRelease(tenure, event);
    return kind === 'began' ? this.#judgeGeneration(lock, tenure) : this.#judgeAct(tenure, event);
  }

  isPending(sinceNs: number, nowNs: number): boolean {
    const isOpen = this.#vacantLocks().length > 0 || this.#deposed(nowNs).length > 0;
    return isOpen || this.#silentHolder(sinceNs) !== undefined;
  }

  busyNodes(): readonly NodeId[] {
    const locks = [...this.#tenures.locks.values()];
    return locks.flatMap((lock) => this.#holderOf(lock) ?? []).map(({ first }) => first.node);
  }

  onOverdue(wait: ObservedStamp): InvariantResult | undefined {
    const [deposed] = this.#tenures.hasActs ? [] : this.#deposed(wait.timeNs);
    const [vacant] = this.#vacantLocks();
    this.#noteSilence(wait);
    if (deposed !== undefined) return this.#judgeKeptLock(deposed, wait);
    if (vacant === undefined) return undefined;
    this.#standing!.delete(vacant);
    const { first, release = first } = latestOf(vacant)!;
    const waitedNs = wait.timeNs - wait.seen.sinceNs;
    const summary = `no node followed ${first.node} as the holder${keyText(this.#rule, first)} within ${secondsText(waitedNs)} without a fault`;
    const events = evidenceOf(first, release, wait);
    if (this.#group.conditions.lagNs(first) < waitedNs) return stalled(summary, events);
    return this.#doubt(summary, events);
  }

  caveat(): Caveat | undefined {
    if (this.#tenures.isFull) return limitCaveat(openKeysMax, 'locks');
    return this.#undecided ?? this.#silence ?? this.#excused ?? this.#unproved;
  }

  /** Acquisitions alone cannot overlap, so they count only once their end can be seen. */
  #countTakeovers(): void {
    const { hasActs, hasReleases } = this.#tenures;
    if (!hasActs && !hasReleases) return;
    for (; this.#uncountedTakeovers > 0; this.#uncountedTakeovers--) this.#group.countCase();
  }

  #noteSuccessor(old: Tenure, { first, last, generation }: Tenure): void {
    if (old.successor !== undefined || first.timeNs < old.first.timeNs) return;
    const { conditions } = this.#group;
    const isNewer = isCertainlyHigher(generation, old.generation);
    const earliestNs = conditions.earliestNs(last);
    // A node that stood still may log a tenure that has long ended.
    const mayBeStale = conditions
      .faultsDuring(last, earliestNs, last.timeNs)
      .some(({ kind }) => kind === 'stall');
    if (!isNewer && (earliestNs <= old.first.timeNs || mayBeStale)) return;
    old.successor = last;
    // A holder that has been killed cannot break the rule.
    if (conditions.isRunning(old.first)) this.#uncountedTakeovers += 1;
  }

  #judgeGeneration(lock: Lock, { first, generation }: Tenure): InvariantResult | undefined {
    const twin = lock
      .values()
      .find((other) => other.first.node !== first.node && other.generation === generation)?.first;
    if (generation === undefined || !twin || !this.#group.allKeptData(twin, first))
      return undefined;
    return violated(
      `two holders${keyText(this.#rule, first)}: ${twin.node} and ${first.node} both had ${this.#rule.generation} ${generation}`,
      evidenceOf(twin, first),
    );
  }

  #judgeAct(tenure: Tenure, act: RuleEvent): InvariantResult | undefined {
    const { successor } = tenure;
    if (successor === undefined) return undefined;
    tenure.firstLateAct ??= act;
    const isProved =
      act.timeNs - tenure.firstLateAct.timeNs >= overlapNsMin &&
      this.#group.conditions.earliestNs(act) > successor.timeNs;
    return this.#judgeOverlap(tenure, act, `still logged ${act.event}`, isProved);
  }

  #judgeRelease(tenure: Tenure, release: RuleEvent): InvariantResult | undefined {
    const { successor } = tenure;
    if (successor === undefined || release.timeNs - successor.timeNs < overlapNsMin)
      return undefined;
    const isProved = this.#group.conditions.earliestNs(release) - successor.timeNs >= overlapNsMin;
    return this.#judgeOverlap(tenure, release, `logged ${release.event} only`, isProved);
  }

  #judgeOverlap(
    tenure: Tenure,
    late: RuleEvent,
    deed: string,
    isProved: boolean,
  ): InvariantResult | undefined {
    const { first, successor } = tenure;
    if (!this.#group.allKeptData(first, successor!)) return undefined;
    const lateNs = late.timeNs - successor!.timeNs;
    const summary = `${late.node} ${deed} ${secondsText(lateNs)} after ${successor!.node} had taken over`;
    const events = evidenceOf(first, successor!, late);
    const excuse = this.#excuseFor(first, successor!, late);
    if (excuse !== undefined) {
      const advice = 'only the checks of its effects show whether that did harm';
      this.#excused ??= {
        summary: `${summary}, which no lease prevents under the fault ${excuse.family}; ${advice}`,
        events,
      };
      return undefined;
    }
    tenure.isReported ||= isProved;
    if (isProved) return violated(`two holders${keyText(this.#rule, late)}: ${summary}`, events);
    if (!this.#tenures.hasActs && lateNs > doubtfulNs) return this.#doubt(summary, events);
    this.#unproved ??= { summary: `${summary}, which a late line may explain`, events };
    return undefined;
  }

  #judgeKeptLock(tenure: Tenure, wait: ObservedStamp): InvariantResult | undefined {
    const { first, successor } = tenure;
    const lateNs = wait.timeNs - successor!.timeNs;
    const summary = `${first.node} had not released the lock ${secondsText(lateNs)} after ${successor!.node} had taken over`;
    const events = evidenceOf(first, successor!);
    tenure.isReported = true;
    if (this.#group.conditions.lagNs(first) + overlapNsMin > lateNs)
      return this.#doubt(summary, events);
    return violated(`two holders${keyText(this.#rule, first)}: ${summary}`, events);
  }

  #excuseFor(first: RuleEvent, successor: RuleEvent, late: RuleEvent): FaultSpan | undefined {
    const { conditions } = this.#group;
    const fromNs = Math.max(conditions.earliestNs(successor) - takeoverNs, first.timeNs);
    return conditions
      .faultsDuring(first, fromNs, successor.timeNs)
      .filter(({ kind }) => kind === 'stall' || kind === 'clock')
      .find(({ untilNs }) => conditions.earliestNs(late) < untilNs + noticeNs);
  }

  /** No line tells a holder that is stuck from one that has no work, so this is no violation. */
  #noteSilence(wait: ObservedStamp): void {
    const silent = this.#silentHolder(wait.seen.sinceNs);
    if (silent === undefined) return;
    const { first, last } = silent;
    this.#silence = {
      summary: `${last.node} neither acted nor released the lock${keyText(this.#rule, last)} for ${secondsText(wait.timeNs - last.timeNs)}, and no node took over; unless it had no work, it is stuck`,
      events: evidenceOf(first, last),
    };
  }

  /** Only the first is awaited: a holder that acts on demand would delay every step. */
  #silentHolder(sinceNs: number): Tenure | undefined {
    if (!this.#tenures.hasActs || this.#silence !== undefined) return undefined;
    return Array.from(this.#standing ?? [], (lock) => this.#holderOf(lock)).find(
      (holder) => holder !== undefined && holder.last.timeNs < sinceNs - silenceNs,
    );
  }

  #doubt(summary: string, events: Caveat['events']): undefined {
    const condition = 'unless a line waited in a buffer; flush each line, and log each act';
    this.#undecided ??= {
      summary: `${summary}, which is a violation ${condition}`,
      events,
      isUndecided: true,
    };
  }

  /** The running tenures that have a successor, and have not ended. */
  #deposed(nowNs: number): Tenure[] {
    const { locks, hasActs, hasReleases } = this.#tenures;
    const goesOn = ({ release, firstLateAct, last }: Tenure): boolean =>
      hasActs
        ? firstLateAct !== undefined && nowNs - last.timeNs < 2 * overlapNsMin
        : hasReleases && release === undefined;
    const tenures = Array.from(locks.values().flatMap((lock) => lock.values()));
    return tenures.filter(
      (each) =>
        each.successor &&
        !each.isReported &&
        goesOn(each) &&
        this.#group.conditions.isRunning(each.first),
    );
  }

  #holderOf(lock: Lock): Tenure | undefined {
    const latest = latestOf(lock);
    const isHeld = latest && !latest.release && this.#group.conditions.isRunning(latest.first);
    return isHeld ? latest : undefined;
  }

  #vacantLocks(): Lock[] {
    this.#findStanding();
    const { hasActs, hasReleases } = this.#tenures;
    if (!hasActs && !hasReleases) return [];
    return [...(this.#standing ?? [])].filter((lock) => this.#holderOf(lock) === undefined);
  }

  /** Must be called before any event that follows the first fault is added. */
  #findStanding(): void {
    const { firstFaultNs } = this.#group.conditions;
    if (this.#standing !== undefined || firstFaultNs === Infinity) return;
    const { locks, hasActs, hasReleases } = this.#tenures;
    const isStanding = (lock: Lock): boolean => {
      const tenure = latestOf(lock);
      if (tenure === undefined) return false;
      const heldUntilNs = hasActs ? tenure.last.timeNs + nsPerSecond : firstFaultNs;
      return heldUntilNs - tenure.first.timeNs >= standingSeconds * nsPerSecond;
    };
    const isOnDemand = this.#rule.isOnDemand || hasReleases;
    this.#standing = new Set(isOnDemand ? [] : locks.values().filter(isStanding));
  }
}
