/**
 * Tries one crash image: restores it, starts the nodes, writes, reads, and checks that as the
 * continuation of the history up to the image. Only a suspicious trial gets the closing phases of
 * an ordinary run, with their patience and their final reads.
 */
import { ruleChecker } from '../../../core/model/event-rules.ts';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { nodeExited } from '../../../../checkers/exit-marks.ts';
import { nodeStates } from '../../../../nemeses/node-states.ts';
import { nemeses } from '../../../../nemeses/registry.ts';
import { present } from '../../../core/data/present.ts';
import { crashPointName, describeCrashPoint } from '../../../core/faults/crash-point.ts';
import { once } from '../../../core/generator/operations.ts';
import { onNemesis } from '../../../core/generator/on-threads.ts';
import { type Entry, isClient } from '../../../core/history/entry.ts';
import type { Plan } from '../../../core/model/plan.ts';
import type { SweepStep } from '../../../core/model/sweep.ts';
import type { Nemesis } from '../../../core/seams/nemesis.ts';
import { hostDate, nsPerMs, nsPerSecond, sleep, trueTimeNow } from '../../../core/time.ts';
import type { Branch } from '../../../run/clusters/branches.ts';
import type { Interpreter } from '../../../run/interpreter/interpreter.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import { renewSessions } from '../../../run/phases/final-keys.ts';
import { watchHost, type HostWatch } from '../../../run/phases/host-lateness.ts';
import { occupiedMs } from '../../../run/phases/thread-time.ts';
import { testUnderFaults } from '../../../run/phases/under-faults.ts';
import { planOfBranch } from '../../../run/plan/sweep-settings.ts';
import { problemIn } from '../../../run/sweeps/violations.ts';
import { nodeFolder } from '../../../runtimes/nodes.ts';
import { stampLogs } from '../../../store/log-times.ts';
import { readNodeLogs } from '../../../store/node-logs.ts';
import { divertLogs } from '../../../store/raw-logs.ts';
import { runFiles } from '../../../store/run-folder.ts';
import { promisesAtRisk } from '../../planner/promises-at-risk.ts';
import { originOf } from '../points/budgets.ts';
import { pointNameOf } from '../points/point-names.ts';
import { pointSpecOf } from '../points/point-spec.ts';
import { historyBefore } from './history-before.ts';
import { type Majority, withoutNodes } from './majorities.ts';
import { type ReadableImage, recordingOf } from './recorded-image.ts';
import type { ImageRecorder } from './recorder.ts';
import { withFinalReads, type Screen, type Screening } from './screen.ts';
import { TrialClients } from './trial-clients.ts';
import { killAll, openTrialRun } from './trial-run.ts';

const retryMs = 30;
/** A node that fails its reads for longer is left to the closing phases. */
const readSecondsMax = 5;

export interface TrialContext {
  readonly recorder: ImageRecorder;
  readonly plan: Plan;
  readonly screen: Screen;
}

export class ImageTrial implements AsyncDisposable {
  /** From the start of the nodes to their first write; undefined if they did not get there. */
  recoverySeconds: number | undefined;
  readonly #recorder: ImageRecorder;
  readonly #screen: Screen;
  readonly #image: ReadableImage;
  readonly #folder: string;
  readonly #majority: Majority | undefined;
  readonly #plan: Plan;
  readonly #step: SweepStep;
  readonly #entries: Entry[];
  readonly #sharedLength: number;
  readonly #originNs: number;
  readonly #resources = new AsyncDisposableStack();
  readonly #host: HostWatch;
  #run: ActiveRun;
  #startedNs = 0;
  #hasProblem = false;

  /** The nodes must be dead, and are so again after disposal. Their logs go to `folder`. */
  constructor(
    { recorder, plan, screen }: TrialContext,
    image: ReadableImage,
    folder: string,
    majority?: Majority,
  ) {
    const { cluster, runFolder } = recorder.run;
    const recording = recordingOf(image.fault ? originOf(image.fault) : 'load');
    this.#recorder = recorder;
    this.#screen = screen;
    this.#image = image;
    this.#folder = folder;
    this.#majority = majority;
    this.#plan = planOfBranch(plan, recording.id);
    this.#step = image.fault ? pointNameOf(image.fault) : recording;
    this.#entries = historyBefore(recorder.history, image.cut, this.#step);
    this.#sharedLength = this.#entries.length;
    // The time between the recording and the trial would look like an outage.
    this.#originNs = cluster.clock.now() - this.#entries.at(-1)!.timeNs;
    const logFolders = cluster.topology.nodes.map((node) => nodeFolder(folder, node));
    for (const each of logFolders) mkdirSync(each, { recursive: true });
    this.#resources.use(divertLogs(join(runFolder, runFiles.nodes), join(folder, runFiles.nodes)));
    this.#resources.use(stampLogs(logFolders, () => cluster.clock.now()));
    this.#resources.defer(() => killAll(recorder.run));
    this.#host = this.#resources.use(watchHost(cluster.clock, this.#originNs, occupiedMs));
    this.#run = this.#open();
    this.#host.attach(this);
  }

  readonly note: Interpreter['note'] = (name, value) => this.#run.interpreter.note(name, value);

  get completions(): Entry[] {
    return this.#entries
      .slice(this.#sharedLength)
      .filter(({ process, type }) => isClient(process) && type !== 'invoke');
  }

  get promises(): string[] {
    const { fault } = this.#image;
    if (fault === undefined) return [];
    const faults = ['kill', 'power-loss'].map((family) => ({
      family,
      target: 'all',
      role: undefined,
    }));
    return promisesAtRisk({ ...pointSpecOf(fault), faults }, this.#plan);
  }

  /** With `restartsAgain`, the new write must also survive a kill. */
  async run(restartsAgain: boolean): Promise<Screening> {
    const { cluster } = this.#run;
    const clients = new TrialClients(this.#run, this.#image.node);
    await this.#recorder.disks.restore(this.#image);
    await this.#inject('crash-point', 'start');
    this.#startedNs = trueTimeNow();
    if (!(await this.#restart('crash-point')) || !(await this.#until(() => clients.write())))
      return 'undecided';
    this.recoverySeconds = Math.round((trueTimeNow() - this.#startedNs) / nsPerMs) / 1000;
    const shared = this.#entries.slice(0, this.#sharedLength);
    if (!(await this.#until(() => clients.readChangesSince(shared), readSecondsMax)))
      return 'undecided';
    const result = await this.#readAndCheck(clients, this.#image.keys, readSecondsMax);
    if (result !== 'passed') return result;
    if (restartsAgain) {
      await this.#inject('kill', 'start');
      if (!(await this.#restart('kill'))) return 'undecided';
      const again = await this.#readAndCheck(clients, this.#image.keys.slice(0, 8));
      if (again !== 'passed') return again;
    }
    cluster.assertions?.flush();
    if (this.#hasProblem) return 'undecided';
    const ofLogs = this.#run.checks.filter(({ checker }) => checker === 'log-patterns');
    return this.#screen.check(ofLogs, [], () => readNodeLogs(this.#folder));
  }

  /** Ends the trial like a run. Resolves with undefined if nothing turns out to be wrong. */
  async complete(): Promise<Branch | undefined> {
    const { recoverySeconds, promises } = this;
    this.note('sweep-step-ended', {
      id: this.#step.id,
      isInspected: true,
      promises,
      ...present({ recoverySeconds }),
    });
    const quick = this.#run.interpreter;
    this.#run = this.#open();
    const run = this.#run;
    for (const entry of this.#entries) run.observations.note(entry);
    await quick[Symbol.asyncDispose]();
    await testUnderFaults(run, () => ({
      run: async () => {},
      includesRecovery: false,
      hasStopped: () => false,
    }));
    this.#host.flush();
    run.interpreter.markPhase('done', { interrupted: run.signal.aborted });

    const entries = [...this.#entries];
    const result = await this.#screen.check(this.#run.checks, entries, () =>
      readNodeLogs(this.#folder),
    );
    const hasRead = entries.some(({ f }) => f === 'final-reads');
    if (result === 'passed' && hasRead && !this.#hasProblem) return undefined;
    this.#recorder.disks.copyTo(join(this.#folder, runFiles.disks), this.#image, this.#startedNs);
    const startedMs = hostDate().getTime() - (run.cluster.clock.now() - this.#originNs) / nsPerMs;
    const startedAt = new Date(startedMs).toISOString();
    const header = {
      format: 'dsp-history',
      version: 1,
      originNs: this.#originNs,
      startedAt,
    } as const;
    return {
      plan: this.#plan,
      header,
      entries,
      isViolation: result === 'violation',
      folder: this.#folder,
      recordedIn: run.runFolder,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#run.interpreter[Symbol.asyncDispose]();
    await this.#resources.disposeAsync();
  }

  #open(): ActiveRun {
    const { run } = this.#recorder;
    const { plan, resolved, checks } = run;
    return openTrialRun(withoutNodes(run, this.#majority?.absent ?? []), {
      resolved: { ...resolved, nemeses: [crashOf(this.#image), nemeses.kill] },
      checks: checks.filter(
        ({ checker }) => checker !== ruleChecker && !plan.invariants?.includes(checker),
      ),
      originNs: this.#originNs,
      earlier: this.#entries,
      record: (entry) => {
        this.#entries.push(entry);
        this.#hasProblem ||= entry.f === nodeExited || problemIn(entry) !== undefined;
      },
    });
  }

  async #inject(family: string, f: 'start' | 'stop'): Promise<void> {
    const { cluster, interpreter, signal } = this.#run;
    const { fault, state } = this.#image;
    const point = family === 'crash-point' &&
      fault && { at: crashPointName(fault.point), crash: 'power-loss', state: { name: state } };
    const value = f === 'stop' ? null : { target: 'all', order: cluster.nodes.ids, ...point };
    await interpreter.interpret(onNemesis(family, once({ f, value })), signal);
  }

  async #restart(family: string): Promise<boolean> {
    await this.#inject(family, 'stop');
    renewSessions(this.#run);
    return this.#until(() => this.#run.cluster.nodes.areSettled());
  }

  async #readAndCheck(
    clients: TrialClients,
    sample: ReadableImage['keys'],
    secondsMax?: number,
  ): Promise<Screening> {
    const keys = new Set([...clients.written, ...sample]);
    const readsFrom = this.#entries.length;
    const isRead = await this.#until(
      clients.reader([...keys], this.#recorder.auditor.readsFollowers),
      secondsMax,
    );
    const checks = this.#plan.checks!;
    const result = await this.#screen.check(
      checks,
      withFinalReads(this.#entries, readsFrom, keys, checks),
    );
    return result === 'passed' && !isRead ? 'undecided' : result;
  }

  async #until(
    attempt: () => Promise<boolean>,
    secondsMax = this.#recorder.controls.timings.recoverySecondsMax(),
  ): Promise<boolean> {
    const {
      cluster: { clock },
      signal,
    } = this.#run;
    const seconds = Math.min(secondsMax, this.#majority?.secondsMax ?? Infinity);
    const deadlineNs = clock.now() + seconds * nsPerSecond;
    while (!this.#hasProblem && !signal.aborted && clock.now() < deadlineNs) {
      if (await attempt()) return true;
      await sleep(clock, retryMs * nsPerMs);
    }
    return false;
  }
}

/** Reports the power loss that the image stands for. Its healing starts the nodes. */
const crashOf = ({ fault, node, state, losses }: ReadableImage): Nemesis => ({
  ...nemeses['power-loss'],
  family: 'crash-point',
  apply: async (_operation, cluster) => ({
    outcome: 'installed',
    evidence: {
      ...(fault && { at: crashPointName(fault.point), point: describeCrashPoint(fault.point) }),
      crash: 'power-loss',
      reachedBy: [node],
      state,
      after: await nodeStates(cluster, cluster.nodes.ids),
      struck: losses,
    },
  }),
});
