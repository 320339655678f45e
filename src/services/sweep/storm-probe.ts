/**
 * Looks for a retry storm in the sweep of a service. A storm ends when its load does, so the probe
 * keeps a steady load on after a fault has healed, until it is served again or the recovery
 * bound has passed. It first shows, once, that the service serves this load without a fault.
 */
import { isResponse } from '../../../checkers/availability/error-classes.ts';
import {
  stormMarginSeconds,
  loadCompared,
  loadNotCompared,
  retryStormOf,
} from '../../../checkers/availability/retry-storms.ts';
import {
  type LoadPeriod,
  steadyOperationsMin,
  steadyRateIn,
} from '../../../checkers/availability/steady-load.ts';
import { limit } from '../../core/generator/limit.ts';
import { timeLimit } from '../../core/generator/time-limit.ts';
import { untilCompletion } from '../../core/generator/until.ts';
import { type Entry, isClient, isNemesis, type ProcessId } from '../../core/history/entry.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { type LoadSettings, steadyRateOf } from './calibration.ts';
import { type SweepLoad, until } from './load.ts';

const baselineSeconds = { min: 2, max: 15 };
/** The load is served again once `served` of the last `of` actions were, by either rule. */
const servedAgain = [
  { served: 8, of: 10 },
  { served: 16, of: 30 },
];

export class StormProbe {
  readonly #run: ActiveRun;
  readonly #load: SweepLoad;
  readonly #clients: number;
  readonly #opsPerSec: number;
  /** The period in which the load was served; undefined if it was not. */
  #before: LoadPeriod | undefined;
  #isMeasured = false;

  constructor(run: ActiveRun, load: SweepLoad, settings: LoadSettings) {
    this.#run = run;
    this.#load = load;
    this.#clients = settings.clients;
    this.#opsPerSec = steadyRateOf(settings, run.resolved.sweep!);
  }

  /** Runs the steady load without a fault, unless it has done so already. */
  async measure(): Promise<void> {
    if (this.#isMeasured) return;
    this.#isMeasured = true;
    const { interpreter, signal } = this.#run;
    const rate = `${this.#opsPerSec} actions a second`;
    const count = Math.max(steadyOperationsMin, Math.ceil(baselineSeconds.min * this.#opsPerSec));
    if (count > baselineSeconds.max * this.#opsPerSec)
      return interpreter.note(loadNotCompared, { why: `${rate} are too few` });

    this.#before = await this.#servedPeriod(count);
    // In so few actions, noise can look like a queue that fills.
    if (!signal.aborted) this.#before ??= await this.#servedPeriod(2 * count);
    if (this.#before === undefined && !signal.aborted)
      interpreter.note(loadNotCompared, {
        why: `${rate} were not served steadily without a fault; try a lower --rate`,
      });
  }

  /**
   * Calls `inject` with the load that must follow its fault without a gap. Resolves to whether the
   * service failed to serve that load within the bound.
   */
  async findsStorm(
    inject: (afterHealing?: Generator) => Promise<void>,
    shouldStop: () => boolean,
  ): Promise<boolean> {
    const { plan, interpreter, listeners, history } = this.#run;
    const before = this.#before;
    if (before === undefined) {
      await inject();
      return false;
    }
    const seconds = plan.recoveryBoundSeconds + stormMarginSeconds;
    const results = new ResultsAfterHealing();
    const listener = (entry: Entry): void => results.note(entry);
    let hasEndedEarly = false;
    const endsEarly = (): boolean => (hasEndedEarly ||= results.areServed() || shouldStop());
    listeners.add(listener);
    await inject(timeLimit(seconds, until(endsEarly, this.#steadyLoad())));
    listeners.delete(listener);
    if (hasEndedEarly || shouldStop() || results.healing === undefined) return false;

    const { index: fromIndex, timeNs: fromNs } = results.healing;
    const after = { fromIndex, fromNs, toNs: fromNs + seconds * nsPerSecond };
    const comparison = { before, after, clients: this.#clients };
    interpreter.note(loadCompared, comparison);
    return retryStormOf(comparison, { entries: history }) !== undefined;
  }

  /** Sends this many actions. Resolves with their period if the service kept up. */
  async #servedPeriod(count: number): Promise<LoadPeriod | undefined> {
    const { interpreter, history, signal } = this.#run;
    // The previous load may have left a queue. It is empty once a single client is served.
    const single = untilCompletion(isResponse, this.#load.even(1, this.#opsPerSec));
    await interpreter.interpret(timeLimit(baselineSeconds.max, single), signal);
    // A service that needs twice the time does not keep up.
    const secondsMax = (2 * count) / this.#opsPerSec;
    const start = { fromIndex: history.length, fromNs: this.#nowNs() };
    await interpreter.interpret(timeLimit(secondsMax, limit(count, this.#steadyLoad())), signal);
    const period = { ...start, toNs: this.#nowNs() };
    const rate = steadyRateIn({ entries: history }, period, this.#clients);
    return rate === undefined ? undefined : period;
  }

  #steadyLoad(): Generator {
    return this.#load.even(this.#clients, this.#opsPerSec);
  }

  #nowNs(): number {
    return this.#run.cluster.clock.now() - this.#run.originNs;
  }
}

/** Follows the actions that start after healing. Those that the fault held say nothing about it. */
class ResultsAfterHealing {
  healing: Entry | undefined;
  readonly #open = new Set<ProcessId>();
  readonly #wereServed: boolean[] = [];

  note(entry: Entry): void {
    const { process, type, f } = entry;
    if (isNemesis(process) && f === 'stop' && type === 'ok') this.healing = entry;
    if (this.healing === undefined || !isClient(process)) return;
    if (type === 'invoke') this.#open.add(process);
    else if (this.#open.delete(process)) this.#wereServed.push(isResponse(entry));
  }

  areServed(): boolean {
    return servedAgain.some(
      ({ served, of }) => this.#wereServed.slice(-of).filter(Boolean).length >= served,
    );
  }
}
