/**
 * The `/dev/shm`, System V IPC objects and POSIX message queues of nodes in containers.
 *
 * Docker gives a container empty ones at each start. That is right for a service that is deployed
 * as an image. But a role's `command` is a program on a machine, where they outlive a process. So
 * its container uses those of its keeper, which dsp empties after a power loss.
 */
import { execa } from 'execa';
import { environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Boot } from '../disks/machines.ts';
import type { ContainerSpec } from './container-spec.ts';
import type { RunningContainer } from './container.ts';
import { pidOf } from './pid.ts';

export const joiningMemory = (
  { command }: Pick<ContainerSpec, 'command'>,
  keeper: RunningContainer | undefined,
): Pick<ContainerSpec, 'ipc'> =>
  command && keeper ? { ipc: `container:${keeper.container.id}` } : {};

/** Returns a function that must precede each start of a node. It needs root, as disks do. */
export function emptyingAtBoots(
  keepers: ReadonlyMap<NodeId, RunningContainer> | undefined,
): (node: NodeId, boot: Boot | undefined) => Promise<void> {
  const lastBoots = new Map<NodeId, Boot | undefined>();
  return async (node, boot) => {
    const keeper = keepers?.get(node);
    if (keeper === undefined || boot === lastBoots.get(node)) return;
    lastBoots.set(node, boot);
    const proc = `/proc/${await pidOf(keeper)}`;
    const args = [`--ipc=${proc}/ns/ipc`, 'sh', '-c', emptyMemory, `${proc}/root/dev`];
    const { failed, stderr } = await execa('nsenter', args, { stdin: 'ignore', reject: false });
    if (failed) throw environmentError(`cannot empty the shared memory of ${node}: ${stderr}`);
  };
}

/** `$0` is the keeper's /dev, in which Docker has mounted both folders. */
const emptyMemory = 'ipcrm --all && find "$0/shm" "$0/mqueue" -xdev -mindepth 1 -delete';
