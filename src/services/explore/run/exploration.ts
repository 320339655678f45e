/**
 * Runs `dsp explore` on a started cluster. It performs the workload's set-up, connects the explorer
 * (`src/services/explore`) to the run's databases, links, requests and history, and lets it run its
 * trials: executions of requests with a race or an injected failure. An `Unexplorable` error
 * becomes an `explore-doubt` entry in the history, which makes the verdict inconclusive.
 */
import type { DspError } from '../../../core/errors.ts';
import { asUserCode } from '../../../core/host/user-code.ts';
import { roleAt } from '../../../core/model/roles.ts';
import { TimeLimitReached } from '../../../core/model/time-limit.ts';
import { clientNodes } from '../../../core/model/topology.ts';
import { redactor } from '../../../redaction/current.ts';
import { exploreRedactor } from '../redaction.ts';
import type { Requests } from '../../../core/seams/requests.ts';
import type { Wire } from '../../../core/seams/wire.ts';
import { hostDate, nsPerMs, sleep } from '../../../core/time.ts';
import { describeStrayCrash } from '../blind-spots.ts';
import { markCompactor } from '../compact-marks.ts';
import type { ExploreContext } from '../context.ts';
import { explore } from '../explore.ts';
import { openScheduler } from '../scheduler/scheduler.ts';
import { orGiveUp, type Scheduler, type State, Unexplorable } from '../seams.ts';
import { openState } from '../state/state.ts';
import { TrafficSource } from '../traffic/traffic-source.ts';
import { directUrl } from '../../../run/inspections/actions-run.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import { hasEndedInSetUp, setUp } from '../../../run/phases/set-up.ts';
import { usesDatabases } from '../../../run/phases/unused-databases.ts';
import { outOfTimeIn } from './deadline.ts';
import { isStore } from './refusals.ts';
import { restartsOf } from './restarts.ts';
import { RunTraffic } from './traffic-input.ts';

const settledPollMs = 50;
/** How long the statements that follow the warm-up's last response may take. */
const trailingWorkMs = 300;

/**
 * Resolves to the failure of a test command whose requests were explored all the same. It stays an
 * error, because `--known` or `--fail-on` could excuse a verdict, and the gate would then pass.
 */
export async function runExploration(run: ActiveRun): Promise<DspError | undefined> {
  using traffic = run.resolved.traffic && (await RunTraffic.open(run, run.signal));
  await setUpAndExplore(run, traffic);
  return traffic?.testFailure;
}

async function setUpAndExplore(run: ActiveRun, traffic: RunTraffic | undefined): Promise<void> {
  const { plan, cluster, interpreter, originNs, explorationWatch, signal } = run;
  const { workload, log } = run.actions!;
  const requests = workload.requests();
  const redact = exploreRedactor(markCompactor());
  const note: ExploreContext['note'] = (name, value) => interpreter.note(name, redact(name, value));
  await using resources = new AsyncDisposableStack();
  // The warm-up runs each action before any trial. It is undone, because it may use something up,
  // or store the very value that a trial would. `forget` restores the clients' sessions.
  let beforeActions: { readonly state: State; readonly forget: () => void } | undefined;
  const beforeWarmUp = async (): Promise<void> => {
    try {
      await untilSettled(run, requests);
      beforeActions = { state: resources.use(await stateOf(run)), forget: requests.checkpoint() };
    } catch (error) {
      // The service may still be migrating. If the cause lasts, it is reported after the warm-up.
      if (!(error instanceof Unexplorable)) throw error;
    }
  };
  const startupMs = (cluster.clock.now() - originNs) / nsPerMs;
  try {
    await setUp(run, beforeWarmUp);
    // With recorded traffic, no request has been sent yet.
    const hasTraffic = traffic !== undefined;
    const mayBegin =
      !hasEndedInSetUp(run) && (hasTraffic || (await usesDatabases(run, interpreter)));
    signal.throwIfAborted();
    // Throws if a client has rejected the certificate with which dsp reads TLS connections.
    await cluster.links.wire?.requireDecrypted();
    if (!mayBegin) return;
    await untilSettled(run, requests);
    const isUndone = beforeActions !== undefined && (await undoWarmUp(run, beforeActions.state));
    const restored = isUndone ? beforeActions : undefined;
    restored?.forget();
    const state = restored?.state ?? resources.use(await stateOf(run));
    const { killAndRestart, ...restarts } = restartsOf(run);
    const noteStrayCrash = async (): Promise<void> => {
      const crash = signal.aborted ? undefined : await restarts.takeCrash();
      if (crash) note('explore-doubt', { type: 'crash', why: describeStrayCrash(crash) });
    };
    interpreter.markPhase('load', { nemeses: [], roles: cluster.topology.roles });
    await noteStrayCrash();
    const context: ExploreContext = {
      settings: plan.explore!,
      clock: cluster.clock,
      wallMs: () => hostDate().getTime(),
      requests,
      state,
      scheduler: whileDecrypted(
        openScheduler(cluster, state, { originNs, signal, killAndRestart }),
        cluster.links.wire!,
      ),
      instances: clientNodes(cluster.topology),
      usedKeys: log.actions.map(({ key }) => key),
      warmUp: isUndone ? [] : [...log.actions],
      boundMs: plan.operationTimeoutMs,
      startupMs,
      deadlineMs: run.deadline?.atMs,
      ...restarts,
      note,
      onProgress: (progress) => explorationWatch?.onProgress(progress),
      onFinding: (grade, summary) => explorationWatch?.onFinding(grade, redactor().text(summary)),
      signal,
    };
    await asUserCode(run.userCode!.errors.sink, () => exploreSource(context, traffic));
    await noteStrayCrash();
  } catch (thrown) {
    if (signal.reason instanceof TimeLimitReached) {
      const isSetUp = interpreter.progress().phase !== 'load';
      note(
        'explore-doubt',
        outOfTimeIn(isSetUp ? 'during the set-up' : 'in a restart', signal.reason),
      );
    }
    if (signal.aborted) return;
    // A rejected certificate may be the cause of the error, and is then the better report.
    await cluster.links.wire?.requireDecrypted();
    // An error in the workload's code is in the history already.
    if (interpreter.progress().phase === 'load' && run.actions!.hasProblem()) return;
    if (!(thrown instanceof Unexplorable)) throw thrown;
    note('explore-doubt', { type: thrown.type, why: thrown.message });
  }
}

/** Explores the workload's actions, or recorded traffic. */
async function exploreSource(
  context: ExploreContext,
  traffic: RunTraffic | undefined,
): Promise<void> {
  if (traffic === undefined) return explore(context);
  let hasFinding = false;
  const onFinding: ExploreContext['onFinding'] = (grade, summary) => {
    hasFinding = true;
    context.onFinding(grade, summary);
  };
  await explore({ ...context, onFinding }, (own, host) => new TrafficSource(own, host, traffic));
  if (hasFinding) await traffic.saveRequests();
}

/** Resolves to false, and closes the state, if the service has created tables on first use. */
async function undoWarmUp({ cluster, signal }: ActiveRun, state: State): Promise<boolean> {
  await sleep(cluster.clock, trailingWorkMs * nsPerMs, signal);
  try {
    // This fails before any of several databases is reset.
    await state.changes();
  } catch (error) {
    if (!(error instanceof Unexplorable) || error.type !== 'schema-changed') throw error;
    await state[Symbol.asyncDispose]();
    return false;
  }
  await state.reset();
  return true;
}

/**
 * Wraps the scheduler so that an execution throws if dsp's certificate broke a connection. Such a
 * trial says nothing about the service.
 */
const whileDecrypted = (scheduler: Scheduler, wire: Wire): Scheduler => ({
  ...scheduler,
  async end(timeoutMs) {
    const traffic = await scheduler.end(timeoutMs);
    await wire.requireDecrypted();
    return traffic;
  },
});

/** Checks that each database belongs to this run, and starts to track its data. */
async function stateOf({ cluster, resolved: { system }, guard }: ActiveRun): Promise<State> {
  const { topology, nodes } = cluster;
  const stores = nodes.ids.filter((node) => isStore(roleAt({ system, topology }, node)));
  // Migrations may have added tablespaces, or the account that the first check lacked.
  for (const node of stores) {
    const foreignPath = cluster.foreignPathOf?.(node);
    await guard!.check({ node, address: nodes.address!(node), foreignPath }, 'after-set-up');
  }
  return openState(
    stores.map((node) => ({ node, url: directUrl(cluster, system, node, 'adminUrl') })),
  );
}

/**
 * Waits until the workload's `explore.settled` reports that no background job is left. Unfinished
 * jobs would become part of the saved state, and run again after each reset.
 */
async function untilSettled(
  { plan, cluster: { clock }, signal }: ActiveRun,
  requests: Requests,
): Promise<void> {
  if (requests.isSettled === undefined) return;
  const deadlineNs = clock.now() + plan.operationTimeoutMs * nsPerMs;
  while (!(await orGiveUp(requests.isSettled()))) {
    if (clock.now() > deadlineNs)
      throw new Unexplorable(
        'unsettled',
        `explore.settled did not become true within ${plan.operationTimeoutMs / 1000} s, before any trial`,
      );
    await sleep(clock, settledPollMs * nsPerMs, signal);
  }
}
