/**
 * Wrappers for nodes whose startup needs more than a readiness check: nodes that depend on other
 * roles, and workers without ports.
 *
 * Many services exit during startup when their database is down, and rely on being started again.
 * That is correct, so a restarted node that depends on other roles is relaunched until it has been
 * ready once. A node that never becomes ready is in a crash loop, and an exit after it was
 * ready is a crash.
 */
import { type Deployment, roleAt } from '../core/model/roles.ts';
import { type Clock, nsPerMs, sleep } from '../core/time.ts';
import type { RunningNode, Launch } from './running-node.ts';

export const relaunchDelayMs = 500;

/** Settings for relaunching a node that has crashed. */
interface RelaunchPolicy {
  /** The process that has just exited. The first launch then comes after the delay. */
  readonly crashed: RunningNode | undefined;
  /** The wait before each relaunch. */
  readonly delayMs: number;
}

interface RelaunchOptions {
  readonly policy?: RelaunchPolicy | undefined;
  /** Called when a relaunched process exits and will be launched again. */
  readonly onExit?: (failed: RunningNode, exit: string) => void;
}

/**
 * Launches a node, and launches it again whenever it exits while `isStartingUp`. The result behaves
 * like a single running node.
 */
export async function relaunching(
  launch: () => Promise<RunningNode>,
  isStartingUp: (node: RunningNode) => boolean,
  clock: Clock,
  { policy, onExit }: RelaunchOptions = {},
): Promise<RunningNode> {
  let current = policy?.crashed ?? (await launch());
  // The latest relaunch. Changes of state wait for it, so that they act on the new process.
  let launching: Promise<unknown> = Promise.resolve();
  let desiredState: 'running' | 'paused' | 'dead' = 'running';
  // True from an exit until the next launch has finished.
  let isBetweenLaunches = false;
  const killed = Promise.withResolvers<void>();
  const isPaused = () => desiredState === 'paused';
  // Relaunches the node after each early exit, and resolves with the exit that is final.
  const supervise = async (): Promise<string> => {
    for (;;) {
      const exit = await current.ended;
      isBetweenLaunches =
        desiredState !== 'dead' && (current === policy?.crashed || isStartingUp(node));
      if (!isBetweenLaunches) return exit;
      if (current !== policy?.crashed) onExit?.(current, exit);
      const delayMs = policy?.delayMs ?? relaunchDelayMs;
      // Wait for the delay, and for as long as the node should be paused. A kill ends the wait.
      do await Promise.race([sleep(clock, delayMs * nsPerMs), killed.promise]);
      while (isPaused());
      // A killed node is not launched again. The next iteration then returns its exit.
      launching = desiredState === 'dead' ? launching : launch().then((next) => (current = next));
      const isLaunched = await launching.then(Boolean, () => false);
      isBetweenLaunches = false;
      if (!isLaunched) return exit;
    }
  };
  const change = async (state: typeof desiredState, act: () => Promise<void>): Promise<void> => {
    desiredState = state;
    if (state === 'dead') killed.resolve();
    await launching.catch(() => {});
    if (!isBetweenLaunches || state === 'dead') await act();
  };
  const node: RunningNode = {
    get address() {
      return current.address;
    },
    ended: supervise(),
    async state() {
      const state = await current.state();
      // A process that is about to be relaunched does not count as dead.
      return state === 'dead' && (isBetweenLaunches || isStartingUp(node)) ? desiredState : state;
    },
    kill: () => change('dead', () => current.kill()),
    signal: (name) => current.signal(name),
    orphans: () => current.orphans?.() ?? 0,
    pause: () => change('paused', () => current.pause()),
    resume: () => change('running', () => current.resume()),
    async checkHealth() {
      if (policy && isBetweenLaunches) throw new Error('it has exited');
      return current.checkHealth?.();
    },
    ...(current.probe && { probe: () => current.probe!() }),
    ...(current.output && { output: () => current.output!() }),
  };
  return node;
}

/** Long enough for most errors in a worker's code or settings to make it exit before the load. */
const workerStartupMs = 1000;

/**
 * A node without ports (a worker) cannot be probed, so it is ready once it has stayed up briefly.
 */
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
