/** The command of a server that can be simulated: Node.js with a program. */
import { basename } from 'node:path';
import type { NodeId } from '../core/model/ids.ts';
import { type Launched, launchSpec, trialPlacement } from '../runtimes/launch-spec.ts';

export const isNodeJs = (program: string | undefined): boolean =>
  program !== undefined && basename(program) === 'node';

/**
 * The program that the node's command starts, before it has folders. `node` for a command that
 * cannot be known without them: its start decides. Undefined for a role without a command.
 */
export function programOf(spec: Launched, node: NodeId): string | undefined {
  try {
    return launchSpec(spec, node, trialPlacement(spec, node, 'sim', unwritable)).command?.[0];
  } catch {
    return 'node';
  }
}

const unwritable = '/dev/null/data';
