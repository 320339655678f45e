/** Finds out which executable a server's command starts, to decide whether it can be simulated. */
import { basename } from 'node:path';
import type { NodeId } from '../core/model/ids.ts';
import { type Launched, launchSpec, trialPlacement } from '../runtimes/launch-spec.ts';

export const isNodeJs = (program: string | undefined): boolean =>
  program !== undefined && basename(program) === 'node';

/**
 * The executable in a node's command, computed before the node's folders exist. Returns `node` if
 * the command cannot be computed without them, which defers the check to startup. Returns undefined
 * for a role without a command.
 */
export function commandExecutableOf(spec: Launched, node: NodeId): string | undefined {
  try {
    // `trialPlacement` is a dummy for the node's addresses and folders.
    return launchSpec(spec, node, trialPlacement(spec, node, 'sim', unwritable)).command?.[0];
  } catch {
    return 'node';
  }
}

/** The dummy folder. It cannot be created, so computing a command leaves no files behind. */
const unwritable = '/dev/null/data';
