/**
 * A cluster has settled when its nodes respond and their statuses agree. If that never happens, the
 * cause may be the user's `ready`, `status` or `settled` function. This module detects such errors
 * of the configuration, which are not findings about the system.
 */
import { environmentError, rootCauseOf } from '../../core/errors.ts';
import { SetUpTimeout } from '../../core/host/start-error.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { originInUserCode } from '../../runtimes/failed-start.ts';
import { tryFirstOperation, type FirstOperation } from './first-operation.ts';
import type { Unsettled } from './settle.ts';

export interface NeverSettled extends Unsettled {
  readonly boundSeconds: number;
}

const hint = 'status, ready and settled of the system: docs/reference/systems.md';

/** Advice for a cluster that has not settled, if no error of its status code was found. */
export function adviceFor({ leaders }: Unsettled): string {
  const nodes = Object.keys(leaders) as NodeId[];
  const leaderless = nodes.filter((node) => leaders[node] === null);
  const selfLed = nodes.filter((node) => leaders[node] === node);
  if (selfLed.length > 1)
    return `${selfLed.join(', ')} each lead: check that only one bootstraps a cluster, and that the others join it`;
  if (selfLed.length === 1 && leaderless.length > 0)
    return `if ${leaderless.join(', ')} asked to join before ${selfLed[0]} led, join them in setUp, which is retried: docs/reference/systems.md`;
  return 'the cluster has not formed: check that the nodes get their peers by name and at the right port, and see their logs in nodes/';
}

/**
 * Throws an environment error if only the user's status code, and not the nodes, can explain why
 * the cluster did not settle. `statusErrors` has each node's last error.
 */
export async function throwIfMisconfigured(
  run: FirstOperation,
  { leaders, silent, boundSeconds }: NeverSettled,
  statusErrors: ReadonlyMap<NodeId, unknown>,
): Promise<void> {
  const { system } = run.resolved;
  const { name } = system;
  const nodes = Object.keys(leaders);
  for (const node of silent) {
    const reason = statusErrors.get(node);
    const origin = originInUserCode(reason);
    if (origin !== undefined)
      throw environmentError(
        `${rootCauseOf(reason)}: ready or status of ${name} threw this for node ${node}`,
        `thrown at ${origin}`,
      );
    // Only a system with a `setUp` gets this far before its nodes have responded.
    const hasSetUp = system.setUp !== undefined || system.setUpClient !== undefined;
    if (hasSetUp && reason !== undefined)
      throw new SetUpTimeout(
        `${rootCauseOf(reason)}: node ${node} gave no status within ${boundSeconds} s of its set-up`,
        hint,
      );
  }
  if (silent.length > 0) return;
  for (const [node, leader] of Object.entries(leaders))
    if (leader !== null && !nodes.includes(leader))
      throw environmentError(
        `status of ${name} says that ${node} follows "${leader}", and the nodes of this run are ${nodes.join(', ')}`,
        hint,
      );
  // If all nodes report the same leader, or none, and an operation works, the cluster is healthy
  // and the user's code misjudges it.
  const reportedLeaders = new Set(Object.values(leaders));
  if (reportedLeaders.size > 1 || !(await tryFirstOperation(run))) return;
  const [leader] = reportedLeaders;
  throw environmentError(
    leader === null
      ? `status of ${name} named no leader for ${boundSeconds} s, though clients are served`
      : `settled of ${name} was false for ${boundSeconds} s, though all nodes follow ${leader} and clients are served`,
    hint,
  );
}
