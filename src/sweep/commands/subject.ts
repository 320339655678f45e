/**
 * A cluster under a sweep whose load is the project's own commands (ADR 56). They repeat while a
 * step's faults last. After healing they must pass and make progress again, and then checks run.
 */
import { counted } from '../../../checkers/claims/shown.ts';
import { present } from '../../core/data/present.ts';
import { nothing } from '../../core/generator/step.ts';
import { isClient, type Entry } from '../../core/history/entry.ts';
import { commandsMeasured, type CommandsMeasured } from '../../core/model/command-load.ts';
import type { Link } from '../../core/model/ids.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { followsTraffic, noteUsedLinks, usedLinksOf } from '../../run/phases/used-links.ts';
import { adviceWithoutPartition } from '../cluster/needed-partition.ts';
import { ScriptFaults } from '../context/faults.ts';
import { StepControls } from '../controls.ts';
import { environmentOf, type StepEnvironment } from '../environment.ts';
import type { StepHost } from '../host.ts';
import { LeaderSurvey } from '../leaders.ts';
import { performStep } from '../perform.ts';
import { SweepState } from '../state.ts';
import type { Step } from '../step.ts';
import type { Inspection, Subject, Survey } from '../subject.ts';
import type { TimedFault } from '../timed-fault.ts';
import type { StepRecovery } from '../timings.ts';
import { CommandJudge } from './after-step.ts';
import { type Baseline, measureCalm, runFirstCommand } from './calm.ts';
import { commandCatalogue } from './catalogue.ts';
import { type CommandHost, CommandSession } from './session.ts';
import { isCheck } from './template.ts';

/** A fault outlasts what its script waits for by this much, so that a new run can meet it. */
const holdSeconds = { min: 1.5, max: 30 };

/** By a run's `memoryKey`: that of a singleton, which a fresh cluster must not spend on its own. */
const baselines = new WeakMap<object, Baseline>();

export class CommandSubject implements Subject, StepHost {
  readonly catalogue = commandCatalogue;
  readonly controls: StepControls;
  readonly state: SweepState;
  readonly #run: ActiveRun;
  readonly #session: CommandSession;
  /** Both are absent if a node has crashed in the calm step. */
  #baseline: Baseline | undefined;
  #judge: CommandJudge | undefined;
  #step: Step | undefined;

  constructor(run: ActiveRun, host: CommandHost, signal: AbortSignal) {
    this.#run = run;
    this.controls = new StepControls(withoutClients(run, signal), nothing, this);
    this.state = new SweepState(run, signal);
    this.#session = new CommandSession(run, this.controls, host);
  }

  mustStop(): boolean {
    return this.state.mustStop();
  }

  async checkpoint(upTo: 'recovery' | 'audit'): Promise<boolean> {
    if (this.#baseline!.singleton) return !this.mustStop();
    this.state.isUsable &&= (await this.#judge!.untilRecovered()) !== undefined;
    if (this.state.isUsable && upTo === 'audit')
      this.state.isUsable = await this.#judge!.runChecks();
    if (!this.state.isUsable || this.mustStop()) return false;
    await this.#startLoad();
    return true;
  }

  runStep(): Promise<void> {
    throw new Error('a sweep of commands has no scenarios');
  }

  sampleKeys(): readonly never[] {
    return [];
  }

  async underFault({ family, value, seconds }: TimedFault): Promise<void> {
    await this.controls.faults.start<string>(family, value);
    await this.controls.lastUntil(() => this.mustStop(), seconds);
    await this.controls.faults.stop(family);
  }

  beforeHealing(family: string): Promise<void> | undefined {
    const { environment } = this.controls;
    const isBrief = family === 'restart' || environment.isOneShot(family);
    if (isBrief || this.#step?.kind === 'storm') return undefined;
    const seconds = Math.min(2 * this.#baseline!.startSeconds, holdSeconds.max);
    return this.controls.lastUntil(() => this.mustStop(), Math.max(holdSeconds.min, seconds));
  }

  async calm(): Promise<void> {
    const { memoryKey = {}, interpreter, cluster } = this.#run;
    const { settings, requests } = this.#session.host;
    const known = baselines.get(memoryKey);
    try {
      await runFirstCommand(this.#session);
      this.#baseline = known ?? (await measureCalm(this.#session));
    } catch (error) {
      // The crash is the finding, and the command's failure only its symptom.
      if (this.state.has('crash')) return;
      throw error;
    }
    const { progress, singleton, hasAssertions } = this.#baseline;
    this.#judge = new CommandJudge(this.#session, this.state, this.#baseline);
    if (singleton && !known) {
      this.#run.warn?.(`${singleton.name} cannot run twice, so each step gets a fresh cluster`);
      baselines.set(memoryKey, this.#baseline);
      this.state.isSpent = true;
    }
    const nodes = known ? [] : clientNodes(cluster.topology);
    interpreter.note(commandsMeasured, {
      signs: progress.signs,
      checks: settings.commands.filter(isCheck).map(({ name }) => name),
      hasAssertions: hasAssertions || settings.assertion !== undefined,
      unusedNodes: nodes.filter((node) => !requests.usedNodes.has(node)),
    } satisfies CommandsMeasured);
  }

  async survey(): Promise<Survey> {
    const run = this.#run;
    const system = await new LeaderSurvey(this.controls).systemOf(run, await this.#usedLinks());
    const { concurrency, timeoutSeconds } = this.#session.host.settings;
    const facts = {
      clients: concurrency,
      rateOpsPerSec: run.resolved.sweep!.rateOpsPerSec ?? 0,
      timeoutMs: timeoutSeconds * 1000,
      notTried: [],
      ...present({ withoutPartition: adviceWithoutPartition(system) }),
    };
    return { system, facts };
  }

  beginStep(step: Step): void {
    this.#step = step;
    this.#judge!.beginStep();
  }

  async provoke(step: Step): Promise<void> {
    const { controls } = this;
    const { load, host } = this.#session;
    await controls.rest();
    if (!(await this.#startLoad())) return controls.miss('no node responded to the commands');
    const results = await load.collect(async () => {
      await performStep(controls, step);
      await new ScriptFaults(controls).heal();
    });
    const failed = results.filter(({ failure }) => failure !== undefined).length;
    const runs = `the commands ran ${counted(results.length, 'time')}, of which ${failed} failed`;
    controls.observe(`${[...host.requests.usedNodes].toSorted().join(', ')} had clients; ${runs}`);
  }

  async recover(step: Step | undefined): Promise<StepRecovery | undefined> {
    if (step) return this.#judge!.untilRecovered();
    return this.#baseline && { seconds: 0, nodes: [] };
  }

  async beforeRetry(): Promise<void> {
    this.state.isUsable = await this.#judge!.runChecks();
  }

  async audit(step: Step | undefined): Promise<Inspection> {
    if (step === undefined || !this.state.isUsable) return { isInspected: true };
    return { isInspected: await this.#judge!.runChecks() };
  }

  async handOver(): Promise<readonly Link[] | undefined> {
    await this.finish();
    return this.#usedLinks();
  }

  async finish(): Promise<void> {
    await this.#session.load.drain(0);
    if (followsTraffic(this.#run)) await noteUsedLinks(this.#run);
  }

  async #usedLinks(): Promise<readonly Link[] | undefined> {
    if (!followsTraffic(this.#run)) return undefined;
    return usedLinksOf(this.#run.cluster, this.state.turn?.earlier.used);
  }

  /** Resolves at a drawn moment in the first half of a run, with whether any node has responded. */
  async #startLoad(): Promise<boolean> {
    const { controls } = this;
    const { load, host } = this.#session;
    const { startSeconds, longestRunSeconds, singleton } = this.#baseline!;
    const { commands } = host.settings;
    const { replies } = host.requests;
    host.requests.usedNodes.clear();
    load.repeat(singleton ? commands.filter(({ kind }) => kind === 'anytime') : commands);
    if (singleton) {
      load.start(singleton);
      this.state.isSpent = true;
    }
    const secondsMax = 3 * startSeconds + controls.timings.recoverySecondsMax();
    if (!(await controls.waitFor(() => host.requests.replies > replies, secondsMax))) return false;
    const share = 0.1 + 0.3 * controls.random.fraction();
    await controls.wait(share * Math.max(0, longestRunSeconds - startSeconds));
    return true;
  }
}

/** Scripts wait for the single requests of dsp's clients. A whole run of a command is not one. */
function withoutClients(run: ActiveRun, signal: AbortSignal): StepEnvironment {
  const listeners = new Set<(entry: Entry) => void>();
  run.listeners.add((entry) => {
    if (!isClient(entry.process)) for (const listener of listeners) listener(entry);
  });
  return {
    ...environmentOf(run, signal, []),
    listeners,
    withoutClients: run.cluster.topology.nodes,
    operationTimeoutSeconds: 0.25,
  };
}
