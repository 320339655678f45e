/** Finds volumes that were removed during the run, as by `docker system prune --volumes`. */
import { setTimeout as wait } from 'node:timers/promises';
import { isGoneError } from './daemon.ts';
import { createDisks, diskName } from './disks.ts';
import type { DockerRun } from './docker-run.ts';
import { label } from './labels.ts';

const checkEveryMs = 2000;
const lastCheckMsMax = 5000;

/** Creates the nodes' volumes and watches them. Disposal checks once more. */
export async function createWatchedDisks(run: DockerRun): Promise<AsyncDisposable> {
  await createDisks(run);
  let isClosed = false;
  const timer = setInterval(
    () => void reportLostVolumes(run, () => isClosed),
    checkEveryMs,
  ).unref();
  return {
    async [Symbol.asyncDispose]() {
      clearInterval(timer);
      // A daemon that has stopped responding must not hold up the end of the run.
      await Promise.race([
        reportLostVolumes(run, () => isClosed),
        wait(lastCheckMsMax, undefined, { ref: false }),
      ]);
      isClosed = true;
    },
  };
}

/**
 * Reports each node's volume that is missing or lacks the run's label. Docker recreates a missing
 * volume for the next container that mounts it, but without labels.
 */
async function reportLostVolumes(run: DockerRun, isClosed: () => boolean): Promise<void> {
  const { storage, topology } = run.spec;
  await Promise.all(
    topology.nodes.map(async (node) => {
      const name = diskName(run, node);
      const isLost = await run.docker
        .getVolume(name)
        .inspect()
        .then(({ Labels }) => Labels?.[label.run] !== run.runId, isGoneError);
      if (isLost && !isClosed())
        storage?.report(`the disk of ${node}`, `the volume ${name} was removed`);
    }),
  );
}
