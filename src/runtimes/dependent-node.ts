/**
 * Nodes whose readiness takes more than a status request.
 *
 * Many services exit during startup when their database is down, and rely on being started again.
 * That is correct, so a restarted node that depends on other roles is relaunched until it has been
 * ready once. One that never gets there fails the check of recovery; an exit after that is a crash.
 */
import { type Deployment, roleAt } from '../core/model/roles.ts';
import { type Clock, nsPerMs, sleep } from '../core/time.ts';
import type { RunningNode, Launch } from './running-node.ts';

export const relaunchDelayMs = 500;

interface ByPolicy {
  /** The process that has just exited. The first launch then comes after the delay. */
  readonly crashed: RunningNode | undefined;
  readonly delayMs: number;
  readonly onExit: (failed: RunningNode, how: string) => void;
}

/** The node, launched again whenever it exits while `isStartingUp`. It looks like one process. */
export async function relaunching(
  launch: () => Promise<RunningNode>,
  isStartingUp: (node: RunningNode) => boolean,
  clock: Clock,
  policy?: ByPolicy,
): Promise<RunningNode> {
  let current = policy?.crashed ?? (await launch());
  let launching: Promise<unknown> = Promise.resolve();
  let wanted: 'running' | 'paused' | 'dead' = 'running';
  let isWaiting = false;
  const killed = Promise.withResolvers<void>();
  const isPaused = () => wanted === 'paused';
  const supervise = async (): Promise<string> => {
    for (;;) {
      const how = await current.ended;
      isWaiting = wanted !== 'dead' && (current === policy?.crashed || isStartingUp(node));
      if (!isWaiting) return how;
      if (current !== policy?.crashed) policy?.onExit(current, how);
      const delayMs = policy?.delayMs ?? relaunchDelayMs;
      do await Promise.race([sleep(clock, delayMs * nsPerMs), killed.promise]);
      while (isPaused());
      launching = wanted === 'dead' ? launching : launch().then((next) => (current = next));
      const isLaunched = await launching.then(Boolean, () => false);
      isWaiting = false;
      if (!isLaunched) return how;
    }
  };
  const change = async (state: typeof wanted, act: () => Promise<void>): Promise<void> => {
    wanted = state;
    if (state === 'dead') killed.resolve();
    await launching.catch(() => {});
    if (!isWaiting || state === 'dead') await act();
  };
  const node: RunningNode = {
    get address() {
      return current.address;
    },
    ended: supervise(),
    async state() {
      const state = await current.state();
      return state === 'dead' && (isWaiting || isStartingUp(node)) ? wanted : state;
    },
    kill: () => change('dead', () => current.kill()),
    signal: (name) => current.signal(name),
    orphans: () => current.orphans?.() ?? 0,
    pause: () => change('paused', () => current.pause()),
    resume: () => change('running', () => current.resume()),
    async checkHealth() {
      if (policy && isWaiting) throw new Error('it has exited');
      return current.checkHealth?.();
    },
    ...(current.output && { output: () => current.output!() }),
  };
  return node;
}

/** Long enough for most mistakes in a worker's code or settings to end it before the load. */
const workerStartupMs = 1000;

/** Nothing can be asked of a node without ports. It is ready when it has stayed up for a while. */
export const withWorkers =
  (deployment: Deployment, launch: Launch, clock: Clock): Launch =>
  (node) =>
    roleAt(deployment, node).ports === undefined
      ? launch(node).then((started) => asWorker(started, clock))
      : launch(node);

function asWorker(node: RunningNode, clock: Clock): RunningNode {
  const readyNs = clock.now() + workerStartupMs * nsPerMs;
  return {
    ...node,
    async checkHealth() {
      if (clock.now() < readyNs) throw new Error('it has only just started');
      await node.checkHealth?.();
    },
  };
}
