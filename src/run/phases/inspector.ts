/**
 * Decides when a workload's inspections run, and what their results mean. An inspection is a user's
 * check of the service's state: an invariant, or `once`, which checks that each action took effect
 * exactly once.
 *
 * Before the load a failure is an error in the workload. During the load it is a violation. After
 * healing the inspections are polled, because missing effects may arrive until the recovery bound.
 *
 * A result is `holds`, `broken` (a violation), `late` (effects are missing, but may still arrive),
 * `unread` (the state could not be read) or `mistaken` (a bug in the inspection).
 */
import { isAnswer } from '../../../checkers/availability/answers.ts';
import type { Ending } from '../../core/model/action-marks.ts';
import { type Rules, rulesOf } from '../../core/model/rules.ts';
import type { Inspection } from '../../core/seams/inspection.ts';
import { nsPerSecond, sleep } from '../../core/time.ts';
import type { IsStill } from '../sweep/stillness.ts';
import {
  backlogOf,
  type CallOptions,
  InspectionCalls,
  isSuspect,
  type Result,
} from './inspection-calls.ts';

export interface InspectorOptions extends CallOptions {
  readonly inspections: readonly Inspection[];
  readonly isVirtual: boolean;
}

/** Receives one result for each inspection. */
type OnResults = (results: readonly Result[], ending: Ending) => void | Promise<void>;

const pauseSeconds = 0.25;
/** Timeout of one call, unless the operation timeout is longer. A query may scan a whole table. */
const callSeconds = 10;
/** Before the load and after a failed recovery, an error that lasts this long is permanent. */
const unreadSecondsMax = 3;
/** Virtual time is cheap, so a simulation checks again after this many quiet periods. */
const lateQuietPeriods = 30;
const lateSecondsMax = 60;

/** Between the steps of a sweep. The whole quiet period follows the last one. */
const stepQuietSecondsMax = 0.3;
/** If the service has no traffic, a failure is final after this share of the recovery bound. */
const stillShare = 0.25;

const cutShort: Ending = { unfinished: 'cut-short' };
const throwHint = "use assert for a violation, or throw info('…') if the service cannot be read";

export class Inspector {
  readonly #options: InspectorOptions;
  readonly #rules: Rules;
  readonly #checks: readonly InspectionCalls[];
  /** These checks have been reported, and are not reported again after healing. */
  readonly #brokenUnderLoad = new Set<InspectionCalls>();
  /** The checks that failed in an earlier step of a sweep, with the number of missing effects. */
  readonly #failedBefore = new Map<InspectionCalls, number>();
  /** Whether the effects of the warm-up arrived late, as those of a batch job do. */
  #hasLagged = false;

  constructor(options: InspectorOptions) {
    this.#options = options;
    this.#rules = rulesOf(options.plan);
    this.#checks = options.inspections.map((each) => new InspectionCalls(each, options));
  }

  /** Called before the first operation. Errors are ignored, because `beforeLoad` reports them. */
  async begin(): Promise<void> {
    for (const check of this.#checks)
      for (const node of check.instances()) await check.begin(node, callSeconds).catch(() => {});
  }

  /** Called after the warm-up. Records a `workload-error` for each inspection that never passes. */
  async beforeLoad(): Promise<void> {
    const { plan, note, signal } = this.#options;
    const startSeconds = this.#seconds();
    for (const check of this.#checks) {
      const limits = { late: plan.recoveryBoundSeconds, unread: unreadSecondsMax };
      let result = await check.inspect(callSeconds);
      while (result.state === 'late' || result.state === 'unread') {
        this.#hasLagged = true;
        if (this.#seconds() - startSeconds >= limits[result.state] || !(await this.#pause())) break;
        result = await check.inspect(callSeconds);
      }
      if (result.state === 'holds' || signal.aborted) continue;
      // A standby, or another version of the service, may not offer what the check reads.
      if (result.state === 'unread' && result.heldAt !== undefined) {
        check.nodes = result.heldAt;
        check.warn('not-inspected', `${result.problem}, so it asks only ${check.nodes.join(', ')}`);
        continue;
      }
      const when = result.state === 'mistaken' ? '' : 'before any load or fault, ';
      note('workload-error', { message: `${when}${check.inspection.name} ${result.problem}` });
    }
  }

  /** Repeats the inspections that must hold under load. Resolves soon after `until` aborts. */
  async underLoad(until: AbortSignal): Promise<void> {
    const { plan, log, note } = this.#options;
    const watch = async (check: InspectionCalls): Promise<void> => {
      let times = 0;
      while (await this.#pause(pauseSeconds, until)) {
        const result = await check.inspect(plan.operationTimeoutMs / 1000, until);
        if (result.state === 'broken') {
          this.#brokenUnderLoad.add(check);
          return result.record(note, { underLoad: true });
        }
        if (result.state === 'mistaken') return check.noteMistake(result.problem);
        if (result.state === 'holds' || result.heldAt !== undefined) times += 1;
        if (result.state === 'holds' || !isSuspect(result)) continue;
        if (log.hasFaults)
          check.warn('ignored-error', `${result.problem} under load: ${throwHint}`);
        else return check.noteMistake(`${result.problem} without any fault: ${throwHint}`);
      }
      // It passed before the load, so there is a result to record even if every call failed.
      check.lastHeld?.record(note, { underLoad: true, times });
    };
    const intact = this.#checks.filter((check) => !this.#brokenUnderLoad.has(check));
    await Promise.all(intact.filter(({ inspection }) => inspection.underLoad).map(watch));
  }

  /**
   * Inspects after a step of a sweep. If the step has failed already (`isDecided`), missing effects
   * are not awaited. `isStill` detects a service without traffic, which ends the wait early.
   */
  async afterStep(
    isDecided: boolean,
    isStill?: IsStill,
    boundSeconds?: number,
  ): Promise<{ isInspected: boolean; hasFailed: boolean }> {
    const { plan, isVirtual } = this.#options;
    const outcome = { isInspected: true, hasFailed: false };
    const finish: OnResults = (results, ending) => {
      this.#record(results, ending);
      outcome.isInspected = results.every((result) => 'record' in result);
      for (const [index, result] of results.entries()) {
        const isFinal = ending.unfinished === undefined;
        if (result.state !== 'broken' && !(result.state === 'late' && isFinal)) continue;
        outcome.hasFailed = true;
        this.#failedBefore.set(this.#checks[index]!, isFinal ? backlogOf(result) : 0);
      }
    };
    for (const check of this.#brokenUnderLoad) this.#failedBefore.set(check, 0);
    const quietSeconds = Math.min(plan.quietSeconds, isVirtual ? Infinity : stepQuietSecondsMax);
    if (isDecided) {
      const results = await Promise.all(
        this.#checks.map((check) => check.inspect(unreadSecondsMax)),
      );
      await finish(results, cutShort);
    } else
      await this.#poll(
        false,
        finish,
        quietSeconds,
        this.#hasLagged ? undefined : isStill,
        boundSeconds,
      );
    return outcome;
  }

  /**
   * Treats a violation from an earlier step as passing, so that nothing waits for it to go away.
   */
  #ignoringEarlierFailure(check: InspectionCalls, result: Result): Result {
    const isOld = backlogOf(result) <= (this.#failedBefore.get(check) ?? -1);
    return isOld && 'record' in result ? { state: 'holds', record: result.record } : result;
  }

  /** The last inspection of a run. It also works if the service has not recovered. */
  afterHealing(): Promise<void> {
    const { plan, isVirtual } = this.#options;
    const seconds = Math.min(lateSecondsMax, lateQuietPeriods * plan.quietSeconds);
    const checksAgainLater = isVirtual && this.#rules.alwaysInspects && seconds > plan.quietSeconds;
    return this.#poll(false, (results, ending) =>
      checksAgainLater && results.every(({ state }) => state === 'holds')
        ? this.#checkAgainAfter(seconds, results)
        : this.#record(results, ending),
    );
  }

  /**
   * Checks once more after a long wait, to catch late duplicates. Data and logins may expire in
   * this time, so a result that is only missing or unreadable becomes a warning.
   */
  async #checkAgainAfter(seconds: number, earlier: readonly Result[]): Promise<void> {
    if (!(await this.#pause(seconds))) return this.#record(earlier, {});
    return this.#poll(true, (results, ending) => {
      const kept = results.map((result, index) => {
        if (this.#options.signal.aborted && result.state !== 'broken') return earlier[index]!;
        const isUnreadable = result.state === 'unread' && !isSuspect(result);
        if (!isUnreadable && !('mayHaveExpired' in result)) return result;
        const later = `${Number(seconds.toFixed(1))} s later`;
        this.#checks[index]!.warn('failed-later', `passed, but ${later} ${result.problem}`);
        return earlier[index]!;
      });
      this.#record(kept, ending);
    });
  }

  /**
   * Polls until a violation is certain, or until everything passes twice with the quiet period in
   * between, to catch late duplicates. A backlog that keeps shrinking gets up to twice the bound.
   * It may drain even after a duplicate is found, or its actions would count as lost.
   */
  async #poll(
    passedBefore: boolean,
    finish: OnResults,
    quietSeconds = this.#options.plan.quietSeconds,
    isStill?: IsStill,
    boundSeconds = this.#options.plan.recoveryBoundSeconds,
  ): Promise<void> {
    const { plan, signal } = this.#options;
    const startSeconds = this.#seconds();
    // The smallest backlog so far, and the second at which it was reached.
    let progress = { missing: Infinity, at: -Infinity };
    let lastReadSeconds = 0;
    let passedLastTime = passedBefore;
    let brokenResults: readonly Result[] | undefined;
    for (let round = 1; this.#checks.length > 0; round++) {
      const waitedSeconds = this.#seconds() - startSeconds;
      if (isStill) await isStill('pause');
      const results: Result[] = [];
      for (const check of this.#checks)
        results.push(this.#ignoringEarlierFailure(check, await check.inspect(callSeconds)));
      const allPass = results.every(({ state }) => state === 'holds');
      const missing = results.reduce((sum, each) => sum + backlogOf(each), 0);
      const allWereRead = results.every(({ state }) => state !== 'unread');
      if (allWereRead && missing < progress.missing) progress = { missing, at: waitedSeconds };
      const isCatchingUp = progress.at > 0 && waitedSeconds - progress.at < boundSeconds / 4;
      const isBroken = results.some(({ state }) => state === 'broken');
      // A duplicate counts even if it is no longer visible.
      if (brokenResults !== undefined && !isBroken) return finish(brokenResults, cutShort);
      if (signal.aborted || results.some((result) => this.#endsWaiting(result)))
        return finish(results, cutShort);
      if (isBroken) brokenResults = results;
      if (allPass ? passedLastTime : waitedSeconds >= boundSeconds && !isCatchingUp)
        return finish(results, {});
      if (!allPass && waitedSeconds >= 2 * boundSeconds)
        return finish(results, { unfinished: 'catching-up' });
      const hasUsedService = this.#checks.some(({ sendsRequests }) => sendsRequests);
      const isServiceIdle = isStill !== undefined && (await isStill('inspection', hasUsedService));
      if (isServiceIdle && allWereRead && !allPass && waitedSeconds >= stillShare * boundSeconds)
        return finish(results, {});
      if (allWereRead) lastReadSeconds = waitedSeconds;
      // Do not wait for the whole bound if the service is down and cannot be read.
      const isOnlyUnread = results.every(({ state }) => /^(holds|unread)$/.test(state));
      if (
        isOnlyUnread &&
        waitedSeconds - lastReadSeconds >= unreadSecondsMax + plan.quietSeconds &&
        this.#isDown()
      )
        return finish(results, {});
      passedLastTime = allPass;
      await this.#pause(allPass ? quietSeconds : Math.min(1, round * pauseSeconds));
    }
  }

  /** Whether the last action at some instance got no proper response. */
  #isDown(): boolean {
    if (!this.#rules.alwaysInspects) return false;
    const last = new Map(this.#options.log.actions.map((each) => [each.node, each]));
    last.delete(undefined);
    return last.values().some(({ outcome: type, error }) => !isAnswer({ type, error }));
  }

  #hasBacklog(result: Result): boolean {
    return result.state === 'late' || (backlogOf(result) > 0 && this.#rules.awaitsMissingActions);
  }

  #endsWaiting(result: Result): boolean {
    return result.state === 'mistaken' || (result.state === 'broken' && !this.#hasBacklog(result));
  }

  #record(results: readonly Result[], ending: Ending): void {
    const { note, signal } = this.#options;
    for (const [index, result] of results.entries()) {
      const check = this.#checks[index]!;
      if (this.#brokenUnderLoad.has(check)) continue;
      if ('record' in result) result.record(note, this.#hasBacklog(result) ? ending : {});
      else if (signal.aborted) continue;
      else if (this.#isOutage(result))
        note('not-inspected', { message: `${check.inspection.name} ${result.problem}` });
      else check.noteMistake(result.problem);
    }
  }

  /** The check worked before the load, so an error from `http` or a driver is not the user's. */
  #isOutage(result: Result): boolean {
    if (!this.#rules.alwaysInspects || result.state !== 'unread') return false;
    return !isSuspect(result) || this.#isDown();
  }

  #seconds(): number {
    return this.#options.cluster.clock.now() / nsPerSecond;
  }

  /** False if the signal has aborted. */
  #pause(seconds = pauseSeconds, until = this.#options.signal): Promise<boolean> {
    return sleep(this.#options.cluster.clock, seconds * nsPerSecond, until).then(
      () => true,
      () => false,
    );
  }
}
