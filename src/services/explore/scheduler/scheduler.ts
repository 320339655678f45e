/**
 * The controller's half of the scheduler, with which `dsp explore` orders and fails a service's
 * database statements. The controller is dsp's main process. The other half
 * (`src/wire/scheduler`) runs in the relay, the proxy between the nodes, where it holds and
 * releases statements. This half does what the relay cannot: it sends the client requests when they
 * are due, asks the databases which statements wait for a lock, ends leases, and kills nodes.
 */
import { environmentError } from '../../../core/errors.ts';
import type { Disturbance, Reply } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { Topology } from '../../../core/model/topology.ts';
import type { Links } from '../../../core/seams/runtime.ts';
import type { StatementInSession } from '../../../core/seams/statement-scheduler.ts';
import { type Clock, clockMs, nsPerMs, sleep } from '../../../core/time.ts';
import { leaseKeysOf, leaseMsMax } from '../leases.ts';
import type { Scheduler, SendableRequest, State } from '../seams.ts';
import { type KillAndRestart, PendingKill } from './pending-kill.ts';

interface ScheduledCluster {
  readonly clock: Clock;
  readonly links: Pick<Links, 'scheduler'>;
  readonly topology: Pick<Topology, 'roles'>;
}

/** The longest wait in one call to the relay. A longer one would delay Ctrl-C. */
const callMsMax = 200;

interface SchedulerOptions {
  readonly originNs: number;
  readonly signal: AbortSignal;
  readonly killAndRestart: KillAndRestart;
}

export function openScheduler(
  { clock, links, topology }: ScheduledCluster,
  state: Pick<State, 'isBlocked' | 'setPaused' | 'expireKeys' | 'nodes'>,
  { originNs, signal, killAndRestart }: SchedulerOptions,
): Scheduler {
  if (links.scheduler === undefined)
    throw environmentError('cannot explore: the relay on the links did not start');
  const relay = links.scheduler;
  const nodesWithoutFaults = new Set<string>(
    topology.roles.flatMap((role) => (role.faults || role.linkFaults ? [] : role.nodes)),
  );
  let current: Disturbance | undefined;
  let kill: PendingKill | undefined;

  /** Repeats a waiting call until it resolves to true, or `msMax` has passed. */
  async function waitInSteps(
    msMax: number,
    call: (ms: number) => Promise<boolean>,
  ): Promise<boolean> {
    for (let leftMs = msMax; leftMs > 0; leftMs -= callMsMax) {
      signal.throwIfAborted();
      if (await call(Math.min(leftMs, callMsMax))) return true;
    }
    return false;
  }

  async function expireLeases(): Promise<void> {
    for (const statement of (await relay.peek()).statements) {
      const keys = statement.actor === undefined ? [] : leaseKeysOf(statement);
      if (keys.length > 0) await state.expireKeys?.(statement.to as NodeId, keys, leaseMsMax);
    }
  }

  async function sendOne(request: SendableRequest): Promise<Reply> {
    let reply: Reply | undefined;
    try {
      reply = await request.send();
      return reply;
    } finally {
      await relay.responded(request.actor, reply?.outcome === 'accepted');
    }
  }

  /** Does what the relay asks for, until the race is over. */
  async function driveRace(sendSecond: () => void): Promise<void> {
    let blocked: string[] = [];
    let held: StatementInSession | undefined;
    for (;;) {
      signal.throwIfAborted();
      const { isSecondDue, isOver, queries, paused } = await relay.advance(blocked);
      if (paused && !held) await state.setPaused?.(paused.node, paused.session, true);
      if (held && !paused) await state.setPaused?.(held.node, held.session, false);
      held = paused;
      if (isSecondDue && current?.kind === 'race' && current.expiresLeases) await expireLeases();
      if (isSecondDue) sendSecond();
      if (isOver) return;
      blocked = [];
      for (const { statement, node, session } of queries)
        if (state.nodes.includes(node) && (await state.isBlocked(node, session)))
          blocked.push(statement);
    }
  }

  return {
    async learnBackground(ms, extension) {
      const deadlineMs = clockMs(clock) + (extension?.msMax ?? 0);
      await relay.learn(true);
      await sleep(clock, ms * nsPerMs, signal);
      while (clockMs(clock) < deadlineMs && !extension!.isEnough(await relay.timers()))
        await sleep(clock, callMsMax * nsPerMs, signal);
      await relay.learn(false);
      return relay.timers();
    },
    timers: () => relay.timers(),
    async withoutTimers(work) {
      await relay.ignoreTimers(true);
      try {
        return await work();
      } finally {
        if (!signal.aborted) await relay.ignoreTimers(false);
      }
    },
    async begin(disturbance, isRetry = false, pace) {
      await kill?.cancel();
      await relay.begin(originNs, disturbance ?? null, isRetry, pace ?? null);
      current = disturbance;
      kill =
        disturbance?.kind === 'kill' ? new PendingKill(relay, killAndRestart, signal) : undefined;
    },
    async send(requests) {
      const announced = requests.map(({ actor, node, usualMs, line }) => ({
        actor,
        node,
        usualMs,
        line,
      }));
      const first = await relay.announce(announced);
      // `first` is null unless the requests race. In a race, the relay decides when the second is
      // due.
      if (first === null) return Promise.all(requests.map(sendOne));
      const secondDue = Promise.withResolvers<void>();
      const sent = requests.map((request) =>
        request.actor === first ? sendOne(request) : secondDue.promise.then(() => sendOne(request)),
      );
      const [replies] = await Promise.all([Promise.all(sent), driveRace(secondDue.resolve)]);
      return replies;
    },
    async awaitQuiet(ms, msMax) {
      const awaitSilence = () => waitInSteps(msMax, (callMs) => relay.awaitQuiet(ms, callMs));
      if (await awaitSilence()) return true;
      // A restart may take longer than any request.
      return (await kill?.awaitRestart()) === true && (await awaitSilence());
    },
    async awaitHold(msMax) {
      await waitInSteps(msMax, async (callMs) => (await relay.awaitHold(callMs)) !== null);
    },
    peek: () => relay.peek(),
    async end(timeoutMs) {
      const ending = kill;
      kill = undefined;
      await ending?.cancel();
      await waitInSteps(timeoutMs, (callMs) => relay.awaitTransactions(callMs));
      const traffic = await relay.end();
      // Mark the statements of roles that the user excluded from faults, so that none is made to
      // fail.
      for (const statement of traffic.statements)
        if (nodesWithoutFaults.has(statement.from) || nodesWithoutFaults.has(statement.to))
          Object.assign(statement, { isSpared: true });
      return traffic;
    },
  };
}
