/**
 * Checks the requirements of the runtime docker: a usable daemon, the images of its containers, and
 * the faults that the daemon does not allow.
 */
import { DspError, environmentError, messageOf } from '../../core/errors.ts';
import type { Capability, Unavailable } from '../../core/seams/runtime.ts';
import { connectDocker, daemonMessage, isPodman } from '../../runtimes/docker/daemon.ts';
import { imageId, publicImages } from '../../runtimes/docker/images.ts';
import { freshRunId, runLabels } from '../../runtimes/docker/labels.ts';
import { showsProcesses } from '../../runtimes/docker/shows-processes.ts';
import {
  reportedUnavailable,
  withHiddenProcesses,
} from '../../runtimes/docker/unavailable-faults.ts';
import type { DoctorResult, DoctorProbe, ProbeContext } from './probe.ts';

/** Docker is optional, so any error is only a warning. */
export const probeDocker: DoctorProbe = (context) =>
  examineDaemon(context).catch((thrown: unknown) => ({
    status: 'warn',
    unavailableIn: ['docker'],
    description: `${messageOf(thrown)}; --runtime docker needs Docker`,
    remedy: (thrown instanceof DspError ? thrown.hint : undefined) ?? 'install Docker and start it',
  }));

async function examineDaemon({ images, outFolder }: ProbeContext): Promise<DoctorResult> {
  const docker = await connectDocker();
  const { Version } = await docker.version();
  const wanted = { ...publicImages, ...images };
  const missingImages: string[] = [];
  for (const image of Object.values(wanted))
    if ((await imageId(docker, image)) === undefined) missingImages.push(image);
  const labels = runLabels(freshRunId(), outFolder);
  // Start a container, and test whether its processes are visible on this host. Some faults need
  // that.
  const areProcessesVisible = await showsProcesses(docker, wanted.base, labels).catch(
    (cause: unknown) => {
      const message = `cannot start a container of ${wanted.base}: ${daemonMessage(cause)}`;
      throw environmentError(
        message,
        `check that docker run --rm ${wanted.base} true works`,
        cause,
      );
    },
  );
  const unavailable: Unavailable = {
    ...(await reportedUnavailable(docker)),
    ...(!areProcessesVisible && withHiddenProcesses),
  };
  const lackedCapabilities = Object.keys(unavailable) as Capability[];
  const facts = [
    `${(await isPodman(docker)) ? 'Podman' : 'Docker'} ${Version}`,
    "a helper with NET_ADMIN in its own network sets the links' addresses",
    ...new Set(Object.values(unavailable)),
    ...(missingImages.length > 0
      ? [`images that will be pulled when needed: ${missingImages.join(', ')}`]
      : []),
  ];
  return {
    status: 'ok',
    description: facts.join('; '),
    ...(missingImages.length > 0 && {
      remedy: 'without a registry: build or load the images, and pass --image NAME=IMAGE',
    }),
    ...(lackedCapabilities.length > 0 && { missingCapabilities: lackedCapabilities }),
  };
}
