/** Connects the explorer to a run: its databases, links, requests and history. */
import { asUserCode } from '../../core/host/user-code.ts';
import { roleAt } from '../../core/model/roles.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { redactor } from '../../core/redaction/current.ts';
import { exploreRedactor } from '../../core/redaction/explore.ts';
import type { Requests } from '../../core/seams/requests.ts';
import type { Wire } from '../../core/seams/wire.ts';
import { nsPerMs, sleep } from '../../core/time.ts';
import type { ExploreContext } from '../../explore/context.ts';
import { explore } from '../../explore/explore.ts';
import { openScheduler } from '../../explore/scheduler/scheduler.ts';
import { orGiveUp, type Scheduler, type State, Unexplorable } from '../../explore/seams.ts';
import { openState } from '../../explore/state/state.ts';
import { directUrl } from '../phases/actions-run.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { hasEndedInSetUp, setUp } from '../phases/set-up.ts';
import { usesDatabases } from '../phases/unused-databases.ts';
import { isStore } from './refusals.ts';
import { restartsOf } from './restarts.ts';

const settledPollMs = 50;

export async function runExploration(run: ActiveRun): Promise<void> {
  const { plan, resolved, cluster, interpreter, originNs, explorationWatch, signal } = run;
  const { workload, log } = run.actions!;
  const requests = workload.requests();
  const redact = exploreRedactor();
  const note: ExploreContext['note'] = (name, value) => interpreter.note(name, redact(name, value));
  await using resources = new AsyncDisposableStack();
  let early: { readonly state: State; readonly forget: () => void } | undefined;
  // The warm-up may use up the only key, such as the last item in stock, so it is undone.
  const beforeWarmUp = async (): Promise<void> => {
    if (!resolved.workload.hasOneKey) return;
    await untilSettled(run, requests);
    early = { state: resources.use(await stateOf(run)), forget: requests.checkpoint() };
  };
  try {
    await setUp(run, beforeWarmUp);
    const mayBegin = !hasEndedInSetUp(run) && (await usesDatabases(run, interpreter));
    if (signal.aborted) return;
    await cluster.links.wire?.requireDecrypted();
    if (!mayBegin) return;
    await untilSettled(run, requests);
    await early?.state.reset();
    early?.forget();
    const state = early?.state ?? resources.use(await stateOf(run));
    const restarts = restartsOf(run);
    const noteStrayCrash = async (): Promise<void> => {
      const crash = signal.aborted ? undefined : await restarts.takeCrash();
      if (crash) note('explore-doubt', { type: 'crash', why: `outside any trial, ${crash}` });
    };
    interpreter.markPhase('load', { nemeses: [], roles: cluster.topology.roles });
    await noteStrayCrash();
    const context: ExploreContext = {
      settings: plan.explore!,
      clock: cluster.clock,
      requests,
      state,
      scheduler: whileDecrypted(
        openScheduler(cluster, state, { originNs, signal }),
        cluster.links.wire!,
      ),
      instances: clientNodes(cluster.topology),
      warmUp: early ? [] : [...log.actions],
      boundMs: plan.operationTimeoutMs,
      ...restarts,
      note,
      onProgress: (progress) => explorationWatch?.onProgress(progress),
      onFinding: (grade, summary) => explorationWatch?.onFinding(grade, redactor().text(summary)),
      signal,
    };
    await asUserCode(run.userCode!.errors.sink, () => explore(context));
    await noteStrayCrash();
  } catch (thrown) {
    if (signal.aborted) return;
    await cluster.links.wire?.requireDecrypted();
    // An error in the workload's code is in the history already.
    if (interpreter.progress().phase === 'load' && run.actions!.hasProblem()) return;
    if (!(thrown instanceof Unexplorable)) throw thrown;
    note('explore-doubt', { type: thrown.type, why: thrown.message });
  }
}

/** A trial in which dsp's certificate broke a connection says nothing about the service. */
const whileDecrypted = (scheduler: Scheduler, wire: Wire): Scheduler => ({
  ...scheduler,
  async end(patienceMs) {
    const traffic = await scheduler.end(patienceMs);
    await wire.requireDecrypted();
    return traffic;
  },
});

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

/** Unfinished jobs would become part of the state, and run again after each reset. */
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
        `explore.settled did not come true within ${plan.operationTimeoutMs / 1000} s, before any trial`,
      );
    await sleep(clock, settledPollMs * nsPerMs, signal);
  }
}
