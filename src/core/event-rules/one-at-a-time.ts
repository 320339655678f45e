/**
 * Judges that a lock has one holder at a time, and that it has one again after a fault.
 *
 * The order in which lines arrive proves nothing. A holder that buffers its output may print `job
 * starts` at 1 s and lose the lock at 2 s, and dsp reads both at 9 s, long after its successor's
 * line. So an act is late only if it was written after the successor's line had arrived.
 *
 * One late act is not enough either: a holder may stand still between its check and its line, or
 * log the end of a request that was under way. It must keep acting for a second.
 *
 * Where acts do not show who works, a node holds the lock until it logs its release.
 */
import type { HolderRule } from '../model/event-rules.ts';
import type { NodeId } from '../model/ids.ts';
import type { ObservedStamp } from '../model/observed.ts';
import { type Caveat, type InvariantResult, stalled, violated } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { nsPerSecond } from '../time.ts';
import { type KeptLock, KeptLocks, overlapNsMin } from './kept-locks.ts';
import type { FaultSpan } from './node-conditions.ts';
import { limitCaveat, openKeysMax } from './kept-events.ts';
import { isCertainlyHigher } from './numbers.ts';
import { evidenceOf, keyText, processOf, type RuleEvent, secondsText } from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';
import { latestOf, type Lock, type Tenure, Tenures } from './tenures.ts';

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

const bufferDoubt = 'a line waited in a buffer; flush each line, and log each act';

export class OneAtATime implements RuleJudge {
  readonly #rule: HolderRule;
  readonly #group: ObservedGroup;
  readonly #tenures: Tenures;
  readonly #keptLocks: KeptLocks;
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
    this.#keptLocks = new KeptLocks(rule, this.#tenures, group.conditions);
  }

  onEvent(event: RuleEvent): InvariantResult | undefined {
    this.#findStanding();
    const change = this.#tenures.add(event);
    if (change === undefined) return undefined;
    const { lock, tenure, kind } = change;
    for (const other of lock.values()) {
      if (other === tenure || kind === 'released') continue;
      this.#noteSuccessor(other, tenure);
      if (kind === 'acted') other.rivalActNs = event.timeNs;
    }
    this.#countTakeovers();
    if (kind === 'released')
      return this.#tenures.hasActs ? undefined : this.#judgeRelease(lock, tenure, event);
    return kind === 'began' ? this.#judgeGeneration(lock, tenure) : this.#judgeAct(tenure, event);
  }

  isPending(sinceNs: number, nowNs: number): boolean {
    return (
      this.#vacantLocks().length > 0 ||
      this.#keptLocks.owing(Infinity).length > 0 ||
      this.#isActingLate(nowNs) ||
      this.#silentHolder(sinceNs) !== undefined
    );
  }

  busyNodes(): readonly NodeId[] {
    const locks = [...this.#tenures.locks.values()];
    return locks.flatMap((lock) => this.#holderOf(lock) ?? []).map(({ first }) => first.node);
  }

  onOverdue(wait: ObservedStamp): InvariantResult | undefined {
    const [vacant] = this.#vacantLocks();
    this.#noteSilence(wait);
    for (const kept of this.#keptLocks.owing(wait.timeNs)) {
      const violation = this.#judgeKeptLock(kept, wait);
      if (violation !== undefined) return violation;
    }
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
    return (
      this.#undecided ??
      this.#silence ??
      this.#excused ??
      this.#unproved ??
      this.#missingRelease() ??
      this.#missingActs()
    );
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
    const isLater = conditions.earliestNs(last) > old.first.timeNs && !conditions.mayBeStale(last);
    if (isNewer || isLater) old.successor = last;
    // A holder that has been killed cannot break the rule.
    if (old.isCounted || !conditions.isRunning(old.first)) return;
    // A late release shows even without an order.
    old.isCounted =
      old.successor !== undefined ||
      (!this.#tenures.hasActs &&
        this.#keptLocks.expectsReleases &&
        conditions.lagNs(last) < Infinity &&
        !conditions.mayBeStale(last));
    if (old.isCounted) this.#uncountedTakeovers += 1;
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

  #judgeRelease(lock: Lock, tenure: Tenure, release: RuleEvent): InvariantResult | undefined {
    tenure.successor ??= this.#keptLocks.presumedSuccessor(lock, tenure, release.timeNs);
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
    const excuse = this.#excuseFor(first, successor!, this.#group.conditions.earliestNs(late));
    if (excuse !== undefined) return this.#excuse(summary, events, excuse);
    tenure.isReported ||= isProved;
    if (isProved) return violated(`two holders${keyText(this.#rule, late)}: ${summary}`, events);
    if (!this.#tenures.hasActs && lateNs > doubtfulNs) return this.#doubt(summary, events);
    this.#unproved ??= { summary: `${summary}, which a late line may explain`, events };
    return undefined;
  }

  #judgeKeptLock(
    { tenure, successor }: KeptLock,
    wait: ObservedStamp,
  ): InvariantResult | undefined {
    const { first } = tenure;
    const { conditions } = this.#group;
    const lateNs = wait.timeNs - successor.timeNs;
    const summary = `${first.node} had not released the lock ${secondsText(lateNs)} after ${successor.node} had taken over`;
    const events = evidenceOf(first, successor);
    const heldUntilNs = wait.timeNs - conditions.lagNs(first);
    const isProved = heldUntilNs - successor.timeNs >= overlapNsMin;
    // Without an order, the successor may be the one that has not noticed its loss yet.
    const excuse =
      this.#excuseFor(first, successor, heldUntilNs) ??
      (tenure.successor
        ? undefined
        : this.#stallDuring(successor, [first.timeNs, successor.timeNs], heldUntilNs));
    // The next recovery waits again, because the excuse runs out.
    if (isProved && excuse !== undefined) return this.#excuse(summary, events, excuse);
    tenure.isReported = true;
    if (!this.#group.allKeptData(first, successor)) return undefined;
    if (!isProved) return this.#doubt(summary, events);
    const { released } = this.#rule;
    const line = released
      .flatMap((name) => conditions.unmatchedOf(name))
      .find((each) => processOf(each) === processOf(first) && each.timeNs > first.timeNs)?.nearest;
    const matcher = `the matcher of ${released.join(' or ')}`;
    if (line !== undefined) return this.#doubt(summary, events, `${matcher} should match ${line}`);
    const hint = this.#tenures.hasReleases ? '' : `; ${matcher} has found no release in this run`;
    return violated(`two holders${keyText(this.#rule, first)}: ${summary}${hint}`, events);
  }

  /** The fault that kept a holder from noticing its successor until `lateNs`. */
  #excuseFor(first: RuleEvent, successor: RuleEvent, lateNs: number): FaultSpan | undefined {
    const fromNs = Math.max(
      this.#group.conditions.earliestNs(successor) - takeoverNs,
      first.timeNs,
    );
    return this.#stallDuring(first, [fromNs, successor.timeNs], lateNs);
  }

  #stallDuring(
    event: RuleEvent,
    [fromNs, untilNs]: readonly [number, number],
    lateNs: number,
  ): FaultSpan | undefined {
    return this.#group.conditions
      .faultsDuring(event, fromNs, untilNs)
      .filter(({ kind }) => kind === 'stall' || kind === 'clock')
      .find((fault) => lateNs < fault.untilNs + noticeNs);
  }

  #excuse(summary: string, events: Caveat['events'], { family }: FaultSpan): undefined {
    const advice = 'only the checks of its effects show whether that did harm';
    this.#excused ??= {
      summary: `${summary}, which no lease prevents under the fault ${family}; ${advice}`,
      events,
    };
  }

  #missingRelease(): Caveat | undefined {
    const kept = this.#keptLocks.yielded();
    if (kept === undefined) return undefined;
    const { first } = kept.tenure;
    return {
      summary: `${first.node} stopped acting when ${kept.successor.node} took over, but logged no ${this.#rule.released.join(' or ')}`,
      events: evidenceOf(first, kept.successor),
    };
  }

  /** Releases alone do not show a job that goes on. */
  #missingActs(): Caveat | undefined {
    const [unmatched] = this.#rule.acted.flatMap((name) =>
      this.#group.conditions.unmatchedOf(name),
    );
    if (this.#tenures.hasActs || !this.#tenures.hasReleases || unmatched === undefined)
      return undefined;
    const { name, nearest } = unmatched;
    return { summary: `no line matched ${name}; nearest is ${nearest}`, events: [] };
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

  #doubt(summary: string, events: Caveat['events'], condition = bufferDoubt): undefined {
    this.#undecided ??= {
      summary: `${summary}, which is a violation unless ${condition}`,
      events,
      isUndecided: true,
    };
  }

  /** Whether a replaced holder has just acted, and may go on. */
  #isActingLate(nowNs: number): boolean {
    return this.#tenures.locks
      .values()
      .flatMap((lock) => lock.values())
      .some(
        ({ first, last, firstLateAct, isReported }) =>
          firstLateAct !== undefined &&
          !isReported &&
          nowNs - last.timeNs < 2 * overlapNsMin &&
          this.#group.conditions.isRunning(first),
      );
  }

  /** The latest tenure may be a stale line, which has replaced no holder. */
  #holderOf(lock: Lock): Tenure | undefined {
    const latest = latestOf(lock);
    const isOpen = (tenure: Tenure): boolean =>
      !tenure.release && this.#group.conditions.isRunning(tenure.first);
    if (latest === undefined || isOpen(latest)) return latest;
    if (!this.#group.conditions.mayBeStale(latest.first)) return undefined;
    return lock.values().find((each) => isOpen(each) && each.successor === undefined);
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
