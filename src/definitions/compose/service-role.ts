/**
 * How one service of a Compose file is started: as written in a container, and otherwise as a
 * ready-made role or by its Dockerfile's command.
 */
import { buildOf } from '../../compose/build.ts';
import type { Stage } from '../../compose/dockerfile.ts';
import { knownImage, readyMadeFor } from '../../compose/images.ts';
import type { Project } from '../../compose/project.ts';
import type { Service } from '../../compose/service.ts';
import { present } from '../../core/present.ts';
import type { RoleDefinition } from '../define-role.ts';
import { valueFor } from './combine.ts';
import { builtOnHost } from './on-host.ts';
import { readyMadeRole } from './ready-made.ts';
import { storageOf, type Storage } from './storage.ts';

export interface ServiceRole {
  readonly role: RoleDefinition;
  /** The keys that have no effect. */
  readonly ignored: {
    readonly inContainers: readonly string[];
    readonly onHost: readonly string[];
  };
}

/** `stage` is that of its Dockerfile, if it is built here. */
export function serviceRole(
  written: Service,
  stage: Stage | undefined,
  project: Project,
): ServiceRole {
  const service = { ...written, build: buildOf(written, project) };
  const storage = storageOf(service, stage?.volumes ?? [], project.folder);
  const kind = service.build ? undefined : readyMadeFor(service.image);
  const readyMade = kind && !service.isJob ? readyMadeRole(kind, service, storage) : undefined;
  // The command of any other image is not run on this host: `chown -R 1000 /data`.
  const onHost = readyMade?.role ?? (stage && builtOnHost(service, stage, storage));
  const inContainers = [...service.ignored, ...storage.ignored];
  const { healthCheck, user, environment } = service;
  const writable = Object.keys(storage.files).filter((path) => !storage.readOnly.includes(path));
  return {
    role: {
      ...onHost,
      ...asWritten(service, storage),
      ...present({
        stopSignal: service.stopSignal ?? stage?.stopSignal,
        stopGraceSeconds: service.stopGraceSeconds,
      }),
      ...(!service.build && knownImage(service.image) && { readyMade: true }),
      environment: (node) =>
        node.runtime === 'docker'
          ? environment
          : valueFor(onHost?.environment ?? environment, node),
    },
    ignored: {
      inContainers,
      onHost: [
        ...inContainers.filter((key) => !(healthCheck && key.startsWith('healthcheck.'))),
        ...Object.keys(present({ healthcheck: healthCheck, user })),
        ...(readyMade?.ignored ?? writable.map((path) => `volume ${path}`)),
      ],
    },
  };
}

function asWritten(service: Service, { dataFolder, files }: Storage): RoleDefinition {
  const { image, build, command = [], entrypoint, user, workingFolder, healthCheck } = service;
  return {
    ...(build ? { build: { ...present(build), context: build.context } } : { image: image! }),
    // A node's disk is mounted in any case, by default at /data.
    ...present({ dataFolder: dataFolder ?? ('/data' in files ? '/dsp-data' : undefined) }),
    container: { command, files, ...present({ entrypoint, user, workingFolder, healthCheck }) },
  };
}
