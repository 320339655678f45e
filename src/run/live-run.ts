/**
 * The part of a run that needs a cluster: starts it, waits for it to settle (its nodes respond and
 * agree), runs the phases and stops it. The caller stores the history.
 *
 * Real and simulated runs share this code.
 */
import { present } from '../core/data/present.ts';
import { type HistoryHeader, isNemesis } from '../core/history/entry.ts';
import { StartError } from '../core/host/start-error.ts';
import type { Plan } from '../core/model/plan.ts';
import { usesEnv } from '../core/model/roles.ts';
import type { RuntimeName } from '../core/seams/role.ts';
import type { Cluster, ClusterSpec, Runtime } from '../core/seams/runtime.ts';
import type { System } from '../core/seams/system.ts';
import { nodeFolder } from '../runtimes/nodes.ts';
import { prepareRoles } from '../runtimes/start-order.ts';
import { stampLogs } from '../store/log-times.ts';
import { countLogLines } from '../store/node-logs.ts';
import { type UserCode, userSystem } from './clients/user-system.ts';
import { clusterSpecOf } from './cluster-spec.ts';
import { TraceRecorder } from './events/recorder.ts';
import { watchRules } from './events/rule-watch.ts';
import { suggestedLogs } from './events/suggested-logs.ts';
import { startWithLedger } from './external/start.ts';
import type { LiveRun } from './live-run-input.ts';
import type { Mode } from './modes/mode.ts';
import { modeOfRun } from './modes/registry.ts';
import { awaitCluster, reportingFailure, unsettledError } from './phases/await-cluster.ts';
import { calmBoundsOf } from './phases/calm-cluster.ts';
import { watchEvents } from './phases/event-watch.ts';
import { watchHost } from './phases/host-lateness.ts';
import { searchingPorts } from './phases/listening-roles.ts';
import { runPhases } from './phases/phases.ts';
import type { RunContext } from './phases/run-context.ts';
import { watchSimulatedSweep } from './phases/simulated-watch.ts';
import { occupiedMs } from './phases/thread-time.ts';
import { hasBuiltInClients } from './plan/definitions.ts';
import type { ResolvedPlan } from './plan/resolved-plan.ts';
import { realHoldShare } from './plan/wire-options.ts';
import { WireRecording } from './recording/record-wire.ts';
import { isFailedStart, suggestProcesses } from './simulated-start.ts';
import { watchStatuses } from './status-events/watch-statuses.ts';
import { checkerSpecsOf } from './verdict/checker-specs.ts';

/** The header of a run that begins at this moment. */
export const historyHeader = (runtime: Runtime): HistoryHeader => ({
  format: 'dsp-history',
  version: 1,
  originNs: runtime.clock.now(),
  startedAt: runtime.date().toISOString(),
});

/**
 * Resolves when the cluster has stopped; rejects when it could not be started, was lost, or the
 * harness failed.
 */
export async function liveRun(
  plan: Plan,
  resolved: ResolvedPlan,
  runtime: Runtime,
  run: LiveRun,
): Promise<void> {
  let areNodesReady = false;
  const onStart: LiveRun['onStart'] = (interpreter, cluster) => {
    areNodesReady = true;
    run.onStart(interpreter, cluster);
  };
  let hasPrivateWrites = false;
  const onPrivateWrites = (): void => void (hasPrivateWrites = true);
  const clusterOptions = { ...run.clusterOptions, onPrivateWrites };
  try {
    await startAndRun(plan, resolved, runtime, { ...run, clusterOptions, onStart });
  } catch (error) {
    // A node sees its own files, so hiding them from others is not why it has exited.
    if (error instanceof StartError && error.failure.kind === 'exited') hasPrivateWrites = false;
    // A third-party server may fail to start only because it is simulated. dsp's own programs
    // (`usesEnv`) do not.
    if (runtime.isVirtual && !usesEnv(resolved.system) && isFailedStart(error, areNodesReady))
      suggestProcesses(error, plan);
    throw error;
  } finally {
    if (hasPrivateWrites) run.clusterOptions.onPrivateWrites?.();
  }
}

/**
 * Starts the cluster and runs the phases on it. `calm` has the bounds that the system declares for
 * times without a fault. The ledger records faults that must be undone however the run ends. `wire`
 * records the traffic on the links, and delays `holdShare` of the database statements. Each of the
 * `losses` aborts if something that the run depends on has failed.
 */
async function startAndRun(
  plan: Plan,
  planned: ResolvedPlan,
  runtime: Runtime,
  run: LiveRun,
): Promise<void> {
  const { originNs, clusterOptions, log, loadWatch, program, signal } = run;
  const { runFolder } = clusterOptions;
  const { isVirtual, clock } = runtime;
  const mode = modeOfRun(plan, planned);
  const { system, userCode } = systemForClients(plan, planned.system, run);
  const resolved = { ...planned, system };
  const calm = calmBoundsOf(plan, system, isVirtual);
  const baseSpec = clusterSpecOf(plan, resolved, calm, clusterOptions);
  using recorder = plan.patterns && new TraceRecorder(plan, baseSpec, runtime);
  const ruleWatch = recorder && watchRules(plan, resolved.nemeses, recorder, clock);
  const failure = new AbortController();
  const watched = { ...baseSpec, recorder, observer: recorder, failed: failure.signal };
  const spec = searchingPorts(watched, run.portSearch);

  // Start the cluster, and what observes it.
  using host = isVirtual ? undefined : watchHost(clock, originNs, occupiedMs);
  using _logTimes = isVirtual ? undefined : stampLogs(nodeFoldersOf(spec), () => clock.now());
  const preparation = { runtime: runtime.name as RuntimeName, options: plan.options, signal };
  if (plan.roles !== undefined && !run.isPrepared) await prepareRoles(spec, preparation);
  await using cluster = await startWithLedger(spec, { plan, resolved, runtime, log, signal });
  loadWatch?.prepare();
  logReady(cluster, log);
  const holdShare = realHoldShare(plan, resolved, calm);
  await using wire =
    spec.readsLinks && !mode.running.controlsCluster
      ? new WireRecording(cluster.links, { ...plan, holdShare, runFolder, originNs })
      : undefined;
  using watchers = new DisposableStack();
  const statuses = watchers.use(recorder && watchStatuses(plan, system, cluster, recorder));
  const failures = [program, wire, statuses].flatMap((part) => part?.failed ?? []);
  const losses = [cluster.lost, ...failures];
  const untilLost = AbortSignal.any([signal, ...losses]);

  // Wait until it can be tested.
  const boundSeconds = Math.max(plan.readyTimeoutMs / 1000, plan.recoveryBoundSeconds);
  const settling = awaitCluster(cluster, spec, boundSeconds, untilLost);
  const unsettled = await reportingFailure(settling, cluster, spec);
  await cluster.afterSetUp?.();
  if (unsettled && mode.running.explainUnsettled) {
    await mode.running.explainUnsettled(cluster);
    throw unsettledError(system.name, unsettled);
  }
  if (unsettled === undefined) await program?.loadDrivers(cluster, untilLost);
  log(`every link responds, and the cluster has ${unsettled === undefined ? '' : 'not '}settled`);
  if (!isVirtual) suggestLogs(plan, spec);

  if (!mode.running.controlsCluster) statuses?.start();
  const events = watchers.use(
    watchEvents(system, cluster, { runFolder, isVirtual, given: plan.given }),
  );
  const simulatedWatch = isVirtual ? watchSimulatedSweep(plan) : undefined;
  const context: RunContext = {
    ...passedToPhases(run),
    loadWatch: simulatedWatch ?? loadWatch,
    plan,
    resolved,
    cluster,
    runFolder,
    calm,
    checks: checkerSpecsOf(plan),
    isVirtual,
    neverSettled: unsettled && { boundSeconds, ...unsettled },
    logLines: isVirtual ? undefined : countLogLines(runFolder),
    userCode,
    host,
    events,
    statuses,
    recorder,
    ruleWatch,
    wire,
    guard: spec.guard,
    warn: spec.warn,
    record(entry) {
      if (isNemesis(entry.process)) cluster.nodes.supervision?.endStartup();
      wire?.note(entry);
      ruleWatch?.noteEntry(entry);
      run.record(entry);
      simulatedWatch?.note(entry);
    },
    onStart: (interpreter) => run.onStart(interpreter, cluster),
    signal: untilLost,
    stopNow: AbortSignal.any([run.stopNow, cluster.lost]),
    fail: (error) => failure.abort(error),
  };
  await runPhases(context, withTest(mode, run));
  if (run.afterPhases) await run.afterPhases(() => stopWatching(watchers, recorder));
  for (const loss of losses) loss.throwIfAborted();
}

const nodeFoldersOf = ({ topology, runFolder }: ClusterSpec): string[] =>
  topology.nodes.map((node) => nodeFolder(runFolder, node));

function suggestLogs(plan: Plan, { system, topology, runFolder, warn }: ClusterSpec): void {
  if (hasBuiltInClients(plan)) return;
  for (const line of suggestedLogs(system, topology, runFolder)) warn?.(line);
}

function stopWatching(...watchers: readonly (Disposable | undefined)[]): void {
  for (const watcher of watchers) watcher?.[Symbol.dispose]();
}

function logReady({ nodes, toxiproxy, network }: Cluster, log: LiveRun['log']): void {
  log(`${nodes.ids.length} nodes are ready; links by ${toxiproxy}`);
  if (network !== undefined) log(network);
}

/** The caller's inputs that the phases get unchanged. */
function passedToPhases(run: LiveRun) {
  const { originNs, program, explorationWatch, deadline, portSearch, memoryKey } = run;
  return {
    endSteps: run.endSteps,
    job: run.job,
    originNs,
    program,
    explorationWatch,
    deadline,
    portSearch,
    memoryKey,
  };
}

const withTest = (mode: Mode, { test }: LiveRun): Mode => ({
  ...mode,
  running: { ...mode.running, ...present({ test }) },
});

/** Wraps a user's system, so that errors in its code are attributed to it and not to dsp. */
function systemForClients(
  plan: Plan,
  system: System,
  { program, log }: LiveRun,
): { readonly system: System; readonly userCode?: UserCode } {
  if (hasBuiltInClients(plan)) return { system };
  return userSystem({ ...system, ...(program && { connect: program.connect }) }, log);
}
