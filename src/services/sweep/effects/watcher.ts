/**
 * Follows the effects of a sweep's actions (ADR 36). After each step it takes censuses until no
 * action is incomplete without an excuse. It only writes marks, and asks the checker's own judge
 * what they mean.
 */
import { preventsPass } from '../../../../checkers/intent/caveats.ts';
import { EffectJudge } from '../../../../checkers/effects/judge.ts';
import { writingRequests } from '../../../../checkers/effects/usual.ts';
import { type Entry, isClient, isNemesis, type Key } from '../../../core/history/entry.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { type Census, locationId } from '../../../core/model/effects.ts';
import { nsPerSecond, sleep } from '../../../core/time.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import { directUrl } from '../../../run/inspections/actions-run.ts';
import type { KeyRead } from '../load.ts';
import { CensusTaker } from './census.ts';
import { keysToRead, lastWrittenKeys } from './keys-to-read.ts';
import { EffectStores } from './stores.ts';
import { EffectTraffic } from './traffic.ts';

export interface KeyReader {
  /** Performs these reads at every instance. */
  read(reads: readonly KeyRead[]): Promise<void>;
  /**
   * How many keys to read after a step: those that take only a moment, or more after a stale read.
   * A write in progress may have repaired that read's key, so the proof must come from another.
   */
  keysMax(hasStaleRead: boolean): number;
  /** Keeps further writes away from a key, which would repair it. */
  spare(key: Key): void;
}

interface QueueState {
  readonly hasJobs: boolean;
  readonly isMoving: boolean;
}

const pauseSeconds = 0.25;
/** The calm step's effects are complete once nothing has changed for this long. */
const calmQuietSeconds = 1.2;
/** A backlog that keeps shrinking is awaited for this many bounds. */
const boundsMax = 3;
/** A census that only seeks jobs must not find anything overdue. */
const searchBoundSeconds = 86_400;
/** A read is compared with this many last actions as soon as it ends. */
const recentActionsMax = 300;

export class EffectWatcher {
  readonly traffic: EffectTraffic;
  readonly #run: ActiveRun;
  readonly #reader: KeyReader;
  readonly #judge: EffectJudge;
  readonly #stores: EffectStores;
  readonly #taker: CensusTaker;
  /** Whether the first read has failed, so that waiting for a later one is pointless. */
  #hasFailed = false;
  /** How many actions preceded the current step. */
  #stepStart = 0;
  /** Whether a read of the current step has missed a write. */
  #hasStaleRead = false;
  /** When the last fault was healed. Unlike the sweep's own field, this is in history time. */
  #healedNs = -Infinity;

  constructor(run: ActiveRun, reader: KeyReader) {
    const { cluster, resolved, actions, history, listeners, wire } = run;
    const { topology, clientAddresses: addresses = {} } = cluster;
    this.#run = run;
    this.#reader = reader;
    const { idempotent = [], intents = {} } = resolved.workload;
    this.#judge = new EffectJudge(idempotent, intents);
    for (const entry of history) this.#judge.note(entry);
    listeners.add((entry) => this.#note(entry));
    this.traffic = new EffectTraffic(topology, actions!.log, run.plan.patternsByRole);
    wire?.observe(this.traffic);
    this.#stores = new EffectStores({
      topology,
      addresses,
      directUrl: (node) => directUrl(cluster, resolved.system, node),
      workload: actions!.workload,
    });
    this.#taker = new CensusTaker(this.#stores, this.traffic, intents);
  }

  get hasViolation(): boolean {
    return this.#judge.violations.size > 0;
  }

  /** Whether some reading action shows the last write of its key. */
  get judgesReads(): boolean {
    return this.#judge.reads.pairs.size > 0;
  }

  /** Whether an effect of this action was found twice. */
  hasRepeated(action: string): boolean {
    return [...this.#judge.violations.values()].some(
      ({ type, actions }) => type === 'took-effect-twice' && actions[0].action === action,
    );
  }

  /** Reads the data that exists before the load. A failure shows again in each census. */
  async begin(): Promise<void> {
    await this.#stores.begin().catch(() => (this.#hasFailed = true));
  }

  /** Learns the effects of the calm step, and checks them. */
  async afterCalm(isDecided: boolean): Promise<void> {
    await this.#takeCensus(true);
    if (!isDecided) await this.#awaitQuiet();
    if (!isDecided && !this.hasViolation) await this.afterStep(false);
    this.traffic.endCalm();
  }

  /**
   * Reads the keys that are still in use after a fault, so that the stale ones are spared. The
   * bursts that look for leaks would otherwise repair them before `afterStep`.
   */
  async beforeBursts(): Promise<void> {
    const keys = lastWrittenKeys(this.#writesOfStep(), this.#reader.keysMax(false));
    await this.#read(this.#readsOf(keys));
  }

  /** If the step has failed already (`isDecided`), nothing is awaited. */
  async afterStep(isDecided: boolean, boundSeconds?: number): Promise<void> {
    if (!isDecided) await this.#read(this.#readsOfWrittenKeys());
    this.#stepStart = this.#judge.log.actions.length;
    await this.#takeCensus(true, boundSeconds);
    if (!isDecided) await this.#awaitWhile(() => this.#judge.awaited.length > 0, boundSeconds);
    this.#hasStaleRead = false;
  }

  /**
   * Whether jobs are stored for the actions that lack an effect, and whether the latest such action
   * has it. `missing` are those that `once` has not listed.
   */
  async findWaitingJobs(missing: readonly number[]): Promise<QueueState> {
    // The first census shows which actions are incomplete, and the second seeks their jobs.
    await this.#takeCensus(true, searchBoundSeconds);
    const { log, open } = this.#judge;
    const ids = new Set(missing.length > 0 ? missing : open.map(({ actions }) => actions[0].id));
    const { waiting = [] } = await this.#takeCensus(false, searchBoundSeconds, ids);
    const names = new Set(log.actions.filter(({ id }) => ids.has(id)).map(({ action }) => action));
    const latest = log.actions.findLast((each) => each.outcome === 'ok' && names.has(each.action));
    return { hasJobs: waiting.length > 0, isMoving: latest !== undefined && !ids.has(latest.id) };
  }

  /** Gives the work that is still pending after the last step the whole bound, too. */
  async finish(): Promise<void> {
    const { plan, originNs, cluster } = this.#run;
    const limitNs = (): number =>
      cluster.clock.now() - originNs - (plan.recoveryBoundSeconds + 1) * nsPerSecond;
    await this.#awaitWhile(() =>
      this.#judge.open.some(
        ({ caveat, actions }) => preventsPass(caveat) || actions[0].returnNs > limitNs(),
      ),
    );
  }

  #note(entry: Entry): void {
    this.#judge.note(entry);
    if (isNemesis(entry.process)) this.#healedNs = entry.timeNs;
    if (!isClient(entry.process) || entry.type !== 'ok' || this.#judge.reads.pairs.size === 0)
      return;
    const recent = this.#judge.log.actions.slice(-recentActionsMax);
    const ended = recent.findLast(({ returnNs }) => returnNs === entry.timeNs);
    if (!ended || !this.#judge.reads.isNewlyStale(ended, recent)) return;
    this.#hasStaleRead = true;
    this.#reader.spare(ended.key);
  }

  /** Waits until no effect changes any more, which shows that the background work is done. */
  async #awaitQuiet(): Promise<void> {
    const limitSeconds = this.#nowSeconds() + this.#run.plan.recoveryBoundSeconds;
    let changedSeconds = this.#nowSeconds();
    while (!this.hasViolation) {
      const endSeconds = Math.min(limitSeconds, changedSeconds + calmQuietSeconds);
      if (this.#nowSeconds() >= endSeconds || !(await this.#pause(calmQuietSeconds / 2))) return;
      const { locations } = await this.#takeCensus(false);
      if (locations.some(({ changes }) => changes.length > 0)) changedSeconds = this.#nowSeconds();
    }
  }

  async #awaitWhile(
    isOpen: () => boolean,
    boundSeconds = this.#run.plan.recoveryBoundSeconds,
  ): Promise<void> {
    const startSeconds = this.#nowSeconds();
    const violationCount = this.#judge.violations.size;
    const isUnread = (): boolean =>
      this.#judge.lastCensus?.problem !== undefined && !this.#hasFailed;
    for (let round = 1; isOpen() || isUnread(); round++) {
      const limitSeconds = isUnread() ? boundSeconds : boundsMax * boundSeconds;
      if (this.#nowSeconds() - startSeconds >= limitSeconds) return;
      if (!(await this.#pause(Math.min(1, round * pauseSeconds)))) return;
      await this.#read(this.#staleReads());
      await this.#takeCensus(isUnread(), boundSeconds);
      // The sweep ends at a violation, unless the user has asked it to continue.
      const isNew = this.#judge.violations.size > violationCount;
      if (isNew && !this.#run.resolved.sweep!.keepsGoing) return;
    }
  }

  /** The reading actions on the keys that this step wrote, the earliest retired first. */
  #readsOfWrittenKeys(): KeyRead[] {
    const countMax = this.#reader.keysMax(this.#hasStaleRead);
    return this.#readsOf(keysToRead(this.#writesOfStep(), this.#healedNs, countMax));
  }

  #writesOfStep(): PerformedAction[] {
    const actions = this.#judge.log.actions.slice(this.#stepStart);
    return actions.filter((each) => writingRequests(each).length > 0);
  }

  #readsOf(keys: readonly Key[]): KeyRead[] {
    return this.#judge.reads.actions.flatMap((action) => keys.map((key) => ({ action, key })));
  }

  #staleReads(): KeyRead[] {
    const stale = this.#judge.awaited.filter(({ type }) => type === 'write-not-read');
    const reads = stale.map(({ actions: [{ action, key }] }) => ({ action, key }));
    return [...new Map(reads.map((read) => [`${read.action} ${read.key}`, read])).values()];
  }

  async #read(reads: readonly KeyRead[]): Promise<void> {
    if (reads.length === 0) return;
    this.traffic.reads.followsAll = true;
    await this.#reader.read(reads);
    await this.#run.wire?.flush();
    this.traffic.reads.followsAll = false;
  }

  async #takeCensus(
    withSchema: boolean,
    boundSeconds = this.#run.plan.recoveryBoundSeconds,
    sought: ReadonlySet<number> = new Set(),
  ): Promise<Census> {
    const { interpreter, wire } = this.#run;
    const incomplete = this.#judge.open.filter(({ type }) => type !== 'write-not-read');
    const lasting = [...this.#judge.usual.values()]
      .flatMap(({ effects }) => effects)
      .filter(({ location }) => !location.isTransient);
    const request = {
      actions: this.#judge.log.actions,
      incomplete: new Set(incomplete.map(({ actions }) => actions[0].id)).union(sought),
      effectLocations: new Set(lasting.map(({ location }) => locationId(location))),
      withSchema,
      seeksEverywhere: sought.size > 0,
    };
    const taken = await this.#taker.take(request, async () => wire?.flush());
    const unread = wire ? [] : ['calls, messages, leases and rows left pending: wire.read is off'];
    const census = { ...taken, boundSeconds, blindSpots: [...(taken.blindSpots ?? []), ...unread] };
    interpreter.note('sweep-effects', census);
    return census;
  }

  #nowSeconds(): number {
    return this.#run.cluster.clock.now() / nsPerSecond;
  }

  /** Resolves to false if the run is interrupted. */
  #pause(seconds: number): Promise<boolean> {
    return sleep(this.#run.cluster.clock, seconds * nsPerSecond, this.#run.signal).then(
      () => true,
      () => false,
    );
  }
}
