/** A node's arguments and variables as one string, to search for the addresses written in them. */
import type { NodeId } from '../../../core/model/ids.ts';
import { addressAt, roleAt } from '../../../core/model/roles.ts';
import type { RuntimeName } from '../../../core/seams/role.ts';
import { scratchFolder } from '../../../core/host/scratch-folder.ts';
import { type Launched, launchSpec, trialPlacement } from '../../launch-spec.ts';

/** Stands for the addresses that dsp passes in, so that they are not mistaken for localhost. */
const placeholder = '192.0.2.1';

export function launchText(spec: Launched, node: NodeId, runtime: RuntimeName): string {
  // A definition may write files into its folder.
  using scratch = scratchFolder();
  const { command, environment, container } = launchSpec(spec, node, {
    ...trialPlacement(spec, node, runtime, scratch.path),
    listenHost: placeholder,
    clientAddress: addressAt(placeholder, roleAt(spec, node).ports),
    ipAddressOf: () => placeholder,
  });
  const words = [command, container.entrypoint, container.command, Object.values(environment)];
  return words.flat().join(' ');
}
