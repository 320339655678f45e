/**
 * Takes a running cluster through its phases: load with faults, heal, recover, settle, final reads,
 * done.
 *
 * Each phase is marked in the history where it begins. Healing always runs, whatever happened
 * before it. An interrupted run heals and ends there: its history is judged for safety, but not for
 * liveness. A cluster that has never settled gets no load.
 */
import { undeclaredPort } from '../../../checkers/availability/failover.ts';
import { notSettled } from '../../../checkers/availability/settlement.ts';
import { nodesHold } from '../../../checkers/leaks.ts';
import { nodeExited } from '../../../checkers/unexpected-exits.ts';
import { measured } from '../../../nemeses/measured.ts';
import { callsBlocked } from '../../core/model/blocked-calls.ts';
import { classify } from '../../core/model/error-registry.ts';
import { type Entry, isNemesis } from '../../core/history/entry.ts';
import { present } from '../../core/data/present.ts';
import { usesEnv } from '../../core/model/roles.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { Generator } from '../../core/seams/generator.ts';
import { messagesCounted } from '../../core/seams/stdio.ts';
import { nsPerSecond } from '../../core/time.ts';
import { endingFaults } from '../../core/generator/ending-faults.ts';
import { type ActionsRun, actionsRun } from './actions-run.ts';
import { recordAssertions } from './assertion-marks.ts';
import { calmLoad, noteIdleTraffic } from './calm-cluster.ts';
import { type Clients, clientsOf } from '../clients/clients.ts';
import { runFinalReads } from './last-reads.ts';
import { isServed, noClientWorks, exitedBeforeLoad, type NodeExit } from './first-operation.ts';
import { finalGenerator, healGenerator, loadGenerator, recoveryGenerator } from './generators.ts';
import { heldInTheEnd } from './held.ts';
import {
  type Interpretation,
  type Interpreter,
  openInterpreter,
} from '../interpreter/interpreter.ts';
import { refuseMistakes } from './never-settled.ts';
import { observations, type Observations } from './observations.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { waitForQuiet } from './settle.ts';
import type { Stage } from './stage.ts';
import { recoveryTrials, type Trials, trialsOf } from './trials.ts';
import { usesDatabases } from './unused-databases.ts';
import { setUpMark } from '../versions.ts';
import { warmUp } from './warm-up.ts';

interface Running extends Stage {
  readonly interpreter: Interpreter;
  readonly clients: Clients;
  readonly seen: Observations;
  readonly trials: Trials;
  /** Only for a workload of actions. */
  readonly actions: ActionsRun | undefined;
}

/** Resolves when the last phase is over, or when an interrupted run has healed. */
export async function runPhases(stage: Stage): Promise<void> {
  const { plan, cast, cluster, neverSettled, signal } = stage;
  const seen = observations(cast.workload);
  const actions = actionsRun(stage, (): Interpreter => interpreter);
  const clients = clientsOf(cluster, cast, plan, stage.ofUser?.errors.sink, actions?.note);
  await using interpreter = openInterpreter(interpreterOptions(stage, clients, seen, actions));
  const trials = trialsOf(plan, cast);
  const run: Running = { ...stage, interpreter, clients, seen, trials, actions };
  stage.onStart(interpreter);
  interpreter.markPhase('set-up', setUpMark(cluster));
  const exits: NodeExit[] = [];
  cluster.nodes.onUnexpectedExit((node, how, error) => {
    exits.push({ node, how, error });
    interpreter.note(nodeExited, { node, how, ...(rulesOf(plan) >= 2 && present({ error })) });
  });
  stage.ofUser?.errors.noteBy(interpreter);
  stage.host?.noteBy(interpreter);
  stage.program?.gate.noteBy(interpreter, cluster.clock, stage.originNs);
  using assertions = recordAssertions(cluster.assertions, interpreter, stage.loadWatch);
  if (neverSettled === undefined) {
    await beforeLoad(run, exits);
    const isSetUp =
      actions?.hasProblem() !== true &&
      (rulesOf(plan) < 6 || (await usesDatabases(run, interpreter)));
    if (isSetUp) await loadAndAfter(run);
  } else {
    if (stage.ofUser !== undefined)
      await refuseMistakes(run, neverSettled, stage.ofUser.unanswered);
    interpreter.note(notSettled, neverSettled);
  }
  const calls = cluster.blockedCalls && !cluster.lost.aborted ? await cluster.blockedCalls() : [];
  if (calls.length > 0) interpreter.note(callsBlocked, { calls });
  stage.host?.flush();
  if (cluster.messageCounts) interpreter.note(messagesCounted, cluster.messageCounts());
  stage.program?.gate.flush();
  assertions?.[Symbol.dispose]();
  // If the runtime or the client program was lost, the history stays incomplete.
  if (!cluster.lost.aborted && stage.program?.failed.aborted !== true)
    interpreter.markPhase('done', { interrupted: signal.aborted });
}

/** Throws the clients' errors if none of them succeeds: that is a mistake in the set-up. */
async function beforeLoad(run: Running, exits: readonly NodeExit[]): Promise<void> {
  const { plan, cast, cluster, actions, signal } = run;
  // The clients of dsp's own simulated programs are known to work, so their failures are judged.
  const isOwnSimulation = run.isVirtual && usesEnv(cast.system);
  if (isOwnSimulation && rulesOf(plan) === 1) return;
  await actions?.inspector.begin();
  const works = await (rulesOf(plan) === 1
    ? isServed(run)
    : warmUp(run, cluster.clock, actions?.hasProblem));
  if (actions !== undefined && (await actions.afterWarmUp(works, run.clients.failures))) return;
  if (works || isOwnSimulation || signal.aborted) return;
  const error = exits[0] ? exitedBeforeLoad(exits[0]) : noClientWorks(run);
  throw (await cluster.explain?.(error)) ?? error;
}

async function loadAndAfter(run: Running): Promise<void> {
  const { plan, cast, cluster, interpreter, signal, stopNow } = run;
  // Runs during the load, because it takes a moment and the first fault comes later.
  const portsSought = cluster.undeclaredPorts?.();
  try {
    cluster.onLoad?.(true);
    await underLoad(run);
    for (const sought of (await portsSought) ?? []) interpreter.note(undeclaredPort, sought);
  } finally {
    cluster.onLoad?.(false);
    await phase(run, 'heal', healGenerator(cast.nemeses), stopNow);
  }
  // Recovery is the system's task only once the user's commands have done theirs.
  await cluster.ledger?.undoAll();
  if (!signal.aborted && plan.schedule?.calm !== false) {
    const deadlineNs = cluster.clock.now() + plan.recoveryBoundSeconds * nsPerSecond;
    await recover(run);
    // Final reads of a cluster that has not settled would prove nothing: its state may still
    // change.
    if (!signal.aborted && (await becomesQuiet(run, deadlineNs))) {
      await runFinalReads({ ...run, finalReads: (keys) => finalGenerator(plan, cast, keys) });
      await run.actions?.inspector.afterHealing();
      await noteHeld(run);
      await noteIdleTraffic(run.calm, cluster, interpreter, plan.recoveryBoundSeconds, signal);
    }
  }
}

async function underLoad(run: Running): Promise<void> {
  const { plan, cast, cluster, interpreter, loadWatch, originNs, signal } = run;
  const ending = loadWatch?.begin(interpreter, cluster.clock, originNs);
  const until = ending === undefined ? signal : AbortSignal.any([signal, ending]);
  const warmedUp = rulesOf(plan) === 1 ? {} : { okInWarmUp: interpreter.progress().ok };
  const asked = { ...faultsAsked(run), logLines: run.logLines, ...warmedUp };
  const load = loadGenerator(plan, cast);
  const isOldSimulation = run.isVirtual && rulesOf(plan) === 1;
  const loading = phase(run, 'load', isOldSimulation ? load : endingFaults(load), until, asked);
  await (run.actions?.during(loading) ?? loading);
  await loadWatch?.end();
}

function phase(
  { interpreter, seen }: Running,
  name: string,
  generator: Generator,
  until: AbortSignal,
  value?: unknown,
): Promise<Interpretation> {
  interpreter.markPhase(name, value);
  seen.phaseBegins();
  return interpreter.interpret(generator, until);
}

function faultsAsked({ plan, cluster, calm, cast: { nemeses, system } }: Running): object {
  const families = (which: ResolvedPlan['nemeses']) => which.map(({ family }) => family);
  const stallSecondsMax = system.stallSecondsMax?.(plan.options);
  return {
    nemeses: families(nemeses),
    ...(plan.roles && { roles: cluster.topology.roles }),
    leaderAskedBy: families(nemeses.filter((nemesis) => nemesis.asksForLeader?.(plan.options))),
    ...(stallSecondsMax === undefined ? {} : { stallSecondsMax }),
    ...calmLoad(calm, cluster),
  };
}

async function recover(run: Running): Promise<void> {
  const { plan, cast, cluster, seen, signal } = run;
  const bound = { boundSeconds: plan.recoveryBoundSeconds, threads: plan.concurrency };
  if (rulesOf(plan) === 1) {
    await phase(run, 'recover', recoveryGenerator(plan, cast), signal, bound);
    return;
  }
  const trials = recoveryTrials(run, seen.recoveryBegins(plan.concurrency), cluster.clock);
  const { refusalsMayLast } = cast.workload;
  await phase(run, 'recover', trials, signal, {
    ...bound,
    trials: true,
    ...present({ refusalsMayLast }),
  });
}

/**
 * Waits until the cluster has been settled for long enough. False if that cannot happen in time, if
 * no client works that could read, or if the run is interrupted.
 */
async function becomesQuiet(
  { plan, cast, cluster, interpreter, clients, seen, signal, isVirtual }: Running,
  deadlineNs: number,
): Promise<boolean> {
  const { recoveryBoundSeconds: boundSeconds, quietSeconds, concurrency: threads } = plan;
  const recovered = seen.threadsWithOk(threads);
  // A connection that could not be opened has no node in the history.
  const failedAt = Object.fromEntries(
    [...clients.lastNodes].filter(([thread]) => !recovered.has(thread)),
  );
  interpreter.markPhase('settle', {
    boundSeconds,
    quietSeconds,
    recoveredThreads: recovered.size,
    threads,
    ...(recovered.size < threads ? { failedAt } : {}),
  });
  // A status may be lost, so it is retried once the bound is near. Earlier, a retry would only make
  // each poll wait longer for a silent node.
  const retries = isVirtual || rulesOf(plan) > 1;
  const retryFromNs = retries ? deadlineNs - (boundSeconds * nsPerSecond) / 2 : Infinity;
  const quiet = { quietSeconds, deadlineNs, retryFromNs };
  const unsettled = await waitForQuiet(cluster, cast.system, quiet, signal);
  if (unsettled !== undefined) interpreter.note(notSettled, unsettled);
  return unsettled === undefined && recovered.size > 0 && !signal.aborted;
}

/** Records what the nodes hold at the end, if they report it: see `checkers/leaks.ts`. */
async function noteHeld({ plan, cast, cluster, interpreter, signal }: Running): Promise<void> {
  const deadlineNs = cluster.clock.now() + plan.recoveryBoundSeconds * nsPerSecond;
  const held = await heldInTheEnd(cluster, deadlineNs, signal, cast.system.held);
  if (Object.keys(held).length > 0 && !signal.aborted) interpreter.note(nodesHold, held);
}

function interpreterOptions(
  { plan, cast, cluster, program, originNs, record }: Stage,
  clients: Clients,
  seen: Observations,
  actions: ActionsRun | undefined,
) {
  const nemeses = rulesOf(plan) >= 2 ? cast.nemeses.map(measured) : cast.nemeses;
  const families = new Map(nemeses.map((nemesis) => [nemesis.family, nemesis]));
  return {
    clientThreads: plan.concurrency,
    nemeses: [...families.keys()],
    clock: cluster.clock,
    originNs,
    operationTimeoutMs: plan.operationTimeoutMs,
    openClient(process: number, thread: number) {
      program?.gate.opens(thread);
      return clients.open(process, thread);
    },
    mayOpen: (thread: number) => program?.gate.mayOpen(thread) ?? true,
    classify,
    applyNemesis: async (
      family: string,
      operation: Parameters<ResolvedPlan['nemeses'][number]['apply']>[0],
    ) => {
      const nemesis = families.get(family)!;
      return operation.f === 'start'
        ? nemesis.apply(operation, cluster, clients.faults)
        : nemesis.heal(cluster, clients.faults);
    },
    record: (entry: Entry) => {
      seen.note(entry);
      actions?.log.note(entry);
      if (isNemesis(entry.process) && entry.type !== 'invoke') clients.faultChanged();
      record(entry);
    },
  };
}
