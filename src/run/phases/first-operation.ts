/**
 * Checks before the load that a client can perform any operation at all, and builds the errors for
 * when it cannot. Without this check, a wrong password or a bug in the client would be reported as
 * a system that does not recover.
 *
 * The set-up checks more, in `warm-up.ts`. `tryFirstOperation` serves the diagnosis of a cluster
 * whose nodes never agree. Its operation is recorded like any other, so checkers know its effect.
 */
import { type DspError, environmentError, rootCauseOf } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { StartError } from '../../core/host/start-error.ts';
import { hasDefaultReadyTimeout, type Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import type { Clients } from '../clients/clients.ts';
import { firstGenerator } from './generators.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { Observations } from './observations.ts';
import { errorOriginOf } from '../../core/host/origin.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';

export interface FirstOperation {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  readonly clients: Clients;
  readonly interpreter: Interpreter;
  readonly observations: Observations;
  readonly signal: AbortSignal;
}

/**
 * The operation must succeed within this share of the ready timeout. A system may report ready some
 * time before it serves clients.
 */
const shareOfReadyTime = 2 / 3;

/** Tries one operation at one node after the other. Resolves to whether it succeeded in time. */
export async function tryFirstOperation(run: FirstOperation): Promise<boolean> {
  const { plan, resolved, clients, interpreter, observations, signal } = run;
  observations.startPhase();
  clients.setRoundRobin(true);
  await interpreter.interpret(firstGenerator(plan, resolved, firstOperationSeconds(plan)), signal);
  clients.setRoundRobin(false);
  return observations.threadsWithOk(plan.concurrency).size > 0;
}

export const firstOperationSeconds = ({ readyTimeoutMs }: Plan): number =>
  Math.ceil((readyTimeoutMs / 1000) * shareOfReadyTime);

/**
 * How long the warm-up waits for any success. Without `status`, nothing has waited for a store's
 * first election, which gets as long as one after a fault.
 */
export function firstSuccessSeconds({
  plan,
  resolved,
}: Pick<FirstOperation, 'plan' | 'resolved'>): number {
  const mayElect = !resolved.system.hasHttpClients && clientNodes(topologyOf(plan)).length > 1;
  const isExtended = mayElect && hasDefaultReadyTimeout(plan) && !traitsOf(plan.runtime).isVirtual;
  return Math.max(firstOperationSeconds(plan), isExtended ? plan.recoveryBoundSeconds : 0);
}

/** The error quotes the clients' distinct messages, and the source location if it is known. */
export function noOperationSucceeded(run: FirstOperation): DspError {
  const { plan, observations } = run;
  const { failures } = run.clients;
  const seconds = firstSuccessSeconds(run);
  const byMessage = Map.groupBy(failures, ([, thrown]) => rootCauseOf(thrown));
  const messages = Array.from(byMessage, ([message, nodes]) =>
    byMessage.size === 1 ? message : `${message} (${nodes.map(([node]) => node).join(', ')})`,
  );
  const origin = [...failures.values()].map(errorOriginOf).find((each) => each !== undefined);
  const looksLikeTimeout =
    observations.mostTimedOut() || messages.every((each) => /abort|time|no reply/i.test(each));
  return new StartError(
    { kind: 'no-operation-succeeded' },
    `${messages.join('; ') || "the client's calls did not return"}: no operation succeeded on any node within ${seconds} s`,
    {
      hint: `${origin === undefined ? '' : `thrown at ${origin}; `}if the system only needs longer until it serves clients, let its \`ready\` say so${looksLikeTimeout ? `; if its operations take over ${plan.operationTimeoutMs} ms, raise --operation-timeout-ms` : ''}`,
      cause: [...failures.values()][0],
    },
  );
}

export interface NodeExit {
  readonly node: NodeId;
  /** How it ended, such as `exit code 1`. */
  readonly how: string;
  /** The log line that explains the exit. */
  readonly error: string | undefined;
}

/**
 * The error for a node that exited before the load. It replaces the clients' errors, which are only
 * a symptom.
 */
export const exitedBeforeLoad = ({ node, how, error }: NodeExit): DspError =>
  environmentError(
    `node ${node} exited before any operation succeeded: ${how}${error ? `, after logging "${error}"` : ''}`,
    `see nodes/${node}/stderr.log in the run's folder`,
  );
