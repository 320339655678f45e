/** Creates and empties the nodes' disks in Docker. Each disk is one volume. */
import { environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { daemonMessage } from './daemon.ts';
import { startContainer } from './container.ts';
import { type DockerRun, dockerName, sidecarSpec } from './docker-run.ts';
import { label } from './labels.ts';

/** The name of the node's volume. */
export const diskName = ({ runId }: Pick<DockerRun, 'runId'>, node: NodeId): string =>
  dockerName(runId, node);

/** All disks as mounts below one folder, by the nodes' names. */
export const disksIn = (run: DockerRun, folder: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    run.spec.topology.nodes.map((node) => [`${folder}/${node}`, diskName(run, node)]),
  );

export async function createDisks(run: DockerRun): Promise<void> {
  const { nodes } = run.spec.topology;
  await Promise.all(nodes.map((node) => createVolume(run, diskName(run, node), 'disk', node)));
}

/** `content` describes what the volume holds, for its label. */
export async function createVolume(
  { docker, labels }: DockerRun,
  name: string,
  content: string,
  node: NodeId,
): Promise<void> {
  const Labels = { ...labels, [label.role]: `${content} of ${node}` };
  try {
    await docker.createVolume({ Name: name, Labels });
  } catch (cause) {
    const reason = daemonMessage(cause);
    throw environmentError(`cannot create a volume for ${node}: ${reason}`, undefined, cause);
  }
}

/**
 * Removes everything from the disk of a dead node, in a container: on this host, the files may
 * belong to another user or be out of reach. Returns whether any file was modified after
 * `since`.
 */
export async function emptyDiskOf(run: DockerRun, node: NodeId, since: Date): Promise<boolean> {
  const folder = '/disk';
  const { container, ended } = await startContainer(run.docker, {
    ...sidecarSpec(run, `empty-${node}`),
    image: run.images.node,
    network: 'none',
    command: ['sh', '-c', emptyScript, folder, `@${since.getTime() / 1000}`],
    mounts: { [folder]: diskName(run, node) },
    user: '0:0',
  });
  const { status, description } = await ended;
  await container.remove();
  if (status !== 0 && status !== noFilesStatus)
    throw environmentError(`the disk of ${node} cannot be emptied: ${description}`);
  return status === 0;
}

const noFilesStatus = 3;
/**
 * Deletes the content of the folder `$0`. Exits with `noFilesStatus` if no file was newer than the
 * time `$1`.
 */
const emptyScript = [
  'file=$(find "$0" -type f -newermt "$1" -print -quit)',
  'find "$0" -mindepth 1 -delete || exit 1',
  `[ -n "$file" ] || exit ${noFilesStatus}`,
].join('\n');
