/**
 * Finds and removes a run's objects in Docker by label. Containers come first, because they use the
 * others.
 */
import { unmountFrom } from '../disks/served/mount.ts';
import { type Docker, isGoneError } from './daemon.ts';
import { label, type Labels } from './labels.ts';

/** One container, network or volume. */
export interface DockerResource {
  readonly kind: 'container' | 'network' | 'volume';
  readonly name: string;
  readonly labels: Labels;
  remove(): Promise<unknown>;
}

/** All objects of the run, or of all runs: containers, then networks, then volumes. */
export async function resourcesOf(
  docker: Docker,
  runId?: string,
): Promise<readonly DockerResource[]> {
  const wanted = runId === undefined ? label.run : `${label.run}=${runId}`;
  const filters = { label: [wanted] };
  const [containers, networks, volumes] = await Promise.all([
    docker.listContainers({ all: true, filters }),
    docker.listNetworks({ filters }),
    docker.listVolumes({ filters }),
  ]);
  return [
    ...containers.map(({ Id, Names, Labels }): DockerResource => ({
      kind: 'container',
      name: (Names[0] ?? Id).replace(/^\//, ''),
      labels: Labels,
      remove: () => docker.getContainer(Id).remove({ force: true, v: true }),
    })),
    ...networks.map(({ Id, Name, Labels }): DockerResource => ({
      kind: 'network',
      name: Name,
      labels: Labels ?? {},
      remove: () => docker.getNetwork(Id).remove(),
    })),
    ...volumes.Volumes.map(({ Name, Labels, Mountpoint }): DockerResource => ({
      kind: 'volume',
      name: Name,
      labels: Labels ?? {},
      async remove() {
        // For disk faults, dsp mounts a disk over the volume's folder while a container starts. If
        // dsp was killed at that moment, the mount is still there.
        await unmountFrom(Mountpoint);
        await docker.getVolume(Name).remove();
      },
    })),
  ];
}

const kinds: readonly DockerResource['kind'][] = ['container', 'network', 'volume'];

/** Removes the resources kind by kind, and ignores any that no longer exist. */
export async function removeResources(resources: readonly DockerResource[]): Promise<void> {
  for (const kind of kinds) {
    const ofKind = resources.filter((resource) => resource.kind === kind);
    const firstOutcomes = await Promise.allSettled(ofKind.map((resource) => resource.remove()));
    // Try the failed ones again, because Podman keeps a container until those that share its
    // network are gone.
    const refused = ofKind.filter((_, index) => firstOutcomes[index]!.status === 'rejected');
    for (const outcome of await Promise.allSettled(refused.map((resource) => resource.remove()))) {
      if (outcome.status === 'rejected' && !isGoneError(outcome.reason)) throw outcome.reason;
    }
  }
}

/**
 * Removes all objects of the run, and repeats the search until it finds none: an object that is
 * already being removed may take a while to disappear.
 */
export async function removeResourcesOf(docker: Docker, runId: string): Promise<void> {
  for (;;) {
    const resources = await resourcesOf(docker, runId);
    if (resources.length === 0) return;
    await removeResources(resources);
  }
}
