/**
 * Checks the requirements of the runtime docker: a usable daemon, and the images of its containers.
 */
import { DspError, messageOf } from '../../core/errors.ts';
import { connectDocker } from '../../runtimes/docker/daemon.ts';
import { imageId, publicImages } from '../../runtimes/docker/images.ts';
import type { Probe } from './probe.ts';

/** Sends a request to the daemon. Docker is optional. */
export const probeDocker: Probe = async ({ images }) => {
  try {
    const docker = await connectDocker();
    const { Version } = await docker.version();
    const wanted = Object.entries({ ...publicImages, ...images });
    const found = await Promise.all(
      wanted.map(async ([name, image]) => ({
        name,
        image,
        here: (await imageId(docker, image)) !== undefined,
      })),
    );
    const missing = found.filter(({ here }) => !here);
    const helper = "a helper with NET_ADMIN in its own network sets the links' addresses";
    return missing.length === 0
      ? { status: 'ok', description: `Docker ${Version}; ${helper}` }
      : {
          status: 'ok',
          description: `Docker ${Version}; ${helper}; images that will be pulled when needed: ${missing.map(({ image }) => image).join(', ')}`,
          remedy: 'without a registry: build or load the images, and pass --image NAME=IMAGE',
        };
  } catch (thrown) {
    return {
      status: 'warn',
      unavailableIn: ['docker'],
      description: `${messageOf(thrown)}; --runtime docker needs Docker`,
      remedy:
        (thrown instanceof DspError ? thrown.hint : undefined) ?? 'install Docker and start it',
    };
  }
};
