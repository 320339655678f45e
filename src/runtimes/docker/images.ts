/** Selects the container images of a run, and pulls them before anything starts. */
import { environmentError } from '../../core/errors.ts';
import { daemonMessage, type Docker, pullImage } from './daemon.ts';
import type { RoleImage } from './role-image.ts';

/** The public images that dsp uses by default, pinned. */
export const publicImages = {
  /** The base of the image that dsp builds. Any image with Node 26 works. */
  base: 'node:26.15.1-slim',
  toxiproxy: 'ghcr.io/shopify/toxiproxy:2.13.0',
} as const;

/**
 * Returns the image's id, after pulling it if necessary. `what` is its name in messages and in
 * `--image`. An image of another `platform` is not replaced, because its tag is the user's; Docker
 * refuses to create a container from it.
 */
export async function ensureImage(
  docker: Docker,
  what: string,
  image: string,
  platform?: string,
): Promise<string> {
  const existing = await imageId(docker, image);
  if (existing !== undefined) return existing;
  try {
    await pullImage(image, platform);
  } catch (cause) {
    throw environmentError(
      `the image ${image} (${what}) is not on this machine and cannot be pulled: ${daemonMessage(cause)}`,
      `--image ${what}=IMAGE names another; without a registry, build the image or import it with docker load`,
      cause,
    );
  }
  const pulled = await imageId(docker, image);
  if (pulled === undefined)
    throw environmentError(
      `the image ${image} (${what}) is not on this machine, and pulling it failed`,
      `docker pull ${platform === undefined ? '' : `--platform ${platform} `}${image} says why; --image ${what}=IMAGE names another`,
    );
  return pulled;
}

/** Undefined if the image is not on this machine. */
export async function imageId(docker: Docker, image: string): Promise<string | undefined> {
  try {
    return (await docker.getImage(image).inspect()).Id;
  } catch (error) {
    if ((error as { statusCode?: number }).statusCode === 404) return undefined;
    throw environmentError(
      `Docker cannot look up ${image}: ${daemonMessage(error)}`,
      undefined,
      error,
    );
  }
}

/** The folders that the image declares as VOLUME. */
export async function volumesOf(docker: Docker, image: string): Promise<readonly string[]> {
  const { Config } = await docker.getImage(image).inspect();
  return Object.keys(Config.Volumes ?? {});
}

/**
 * Follows the progress stream of a build or pull. Resolves when the daemon reports the end of its
 * work, and rejects with the error that it reports.
 */
export const awaitProgress = (docker: Docker, stream: NodeJS.ReadableStream): Promise<void> =>
  new Promise((resolve, reject) => {
    docker.modem.followProgress(stream, (error, steps: readonly { error?: string }[]) => {
      const reported = steps?.find((step) => step.error !== undefined)?.error;
      if (error !== null && error !== undefined) reject(error);
      else if (reported !== undefined) reject(new Error(reported));
      else resolve();
    });
  });

export interface RunImages {
  /**
   * dsp's own image, for its demo nodes and helper containers. It is just the base image if it is
   * needed only for keepers, the idle containers that hold the nodes' network namespaces.
   */
  readonly node: string;
  readonly toxiproxy: string;
  readonly roles: ReadonlyMap<string, RoleImage>;
}
