/**
 * Tests for `dsp doctor` whether this host can see the processes of containers, which separate
 * networks and clock faults need. A run finds that out in `daemon-probe.ts`.
 */
import { hostname } from 'node:os';
import type { Docker } from './daemon.ts';
import { imageId } from './images.ts';
import type { Labels } from './labels.ts';
import { visiblePidOf } from './pid.ts';

/**
 * Whether the processes of containers are visible on this host. `image` is not pulled: if the
 * daemon lacks it, the daemon's host name is compared with ours instead.
 */
export async function showsProcesses(
  docker: Docker,
  image: string,
  labels: Labels,
): Promise<boolean> {
  if ((await imageId(docker, image)) === undefined)
    return ((await docker.info()) as { readonly Name?: string }).Name === hostname();
  // The container exits and removes itself even if dsp is killed.
  const container = await docker.createContainer({
    Image: image,
    Entrypoint: ['sleep'],
    Cmd: ['60'],
    Labels: labels,
    HostConfig: { NetworkMode: 'none', AutoRemove: true },
  });
  try {
    await container.start();
    return (await visiblePidOf({ container })) !== undefined;
  } finally {
    await container.remove({ force: true, v: true }).catch(() => {});
  }
}
