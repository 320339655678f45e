/**
 * One container of a run: created and first started by testcontainers, later killed, paused and
 * restarted through the daemon. Its output is written to files from the very beginning; its ports
 * are published on loopback only.
 */
import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { environmentError } from '../../core/errors.ts';
import { exitedWith } from '../../core/model/node-exit.ts';
import type { NodeState } from '../../core/seams/runtime.ts';
import type { ContainerSpec } from './container-spec.ts';
import { daemonMessage, type Docker, type DockerContainer, isGoneError } from './daemon.ts';

/** One run of a container, from a start to its end. */
export interface RunningContainer {
  readonly container: DockerContainer;
  /** The port of 127.0.0.1 at which the container's port is published until it ends. */
  hostPort(port: number): number;
  /** Resolves when the container has exited and all its output has been written to the files. */
  readonly ended: Promise<ContainerEnd>;
}

export interface ContainerEnd {
  readonly status: number;
  /** `exit code 3`, `SIGKILL`. */
  readonly description: string;
}

/** Creates and starts the container. An immediate exit does not throw; it resolves `ended`. */
export async function startContainer(
  docker: Docker,
  spec: ContainerSpec,
): Promise<RunningContainer> {
  const { DspContainer } = await import('./generic-container.ts');
  // The callback runs between the container's creation and its start, so that no output is missed.
  const attached = Promise.withResolvers<StartedContainer>();
  const starting = new DspContainer(spec, async (id) => {
    await spec.beforeStart?.();
    attached.resolve(await attach(docker.getContainer(id), spec));
  }).start();
  starting.catch(attached.reject);
  try {
    const started = await attached.promise;
    // When a container has ended at once, testcontainers still waits a long time for its ports.
    await Promise.race([starting, started.ended]);
    return await toRunningContainer(started).catch(async (error: unknown) => {
      // Testcontainers removes a container that did not start, and only then throws the reason.
      if (isGoneError(error)) await starting;
      throw error;
    });
  } catch (cause) {
    throw cannotStart(spec, cause);
  }
}

/** Restarts a container that has ended, on its existing disk. */
export async function restartContainer(
  { container }: RunningContainer,
  spec: ContainerSpec,
): Promise<RunningContainer> {
  try {
    await spec.beforeStart?.();
    const started = await attach(container, spec);
    await container.start();
    return await toRunningContainer(started);
  } catch (cause) {
    throw cannotStart(spec, cause);
  }
}

/**
 * Sends SIGKILL to all its processes; resolves when it has ended. This also ends a paused
 * container, without running any more of its code.
 */
export async function killContainer({ container, ended }: RunningContainer): Promise<void> {
  const kill = () => container.kill({ signal: 'SIGKILL' });
  try {
    await kill();
  } catch (error) {
    // The daemon may refuse to kill a paused container.
    if ((await stateOf(container)) === 'paused') {
      await container.unpause();
      await kill().catch(() => {});
    } else if (!isGoneError(error)) throw error;
  }
  await ended;
}

/** Signals the main process, by default as `docker stop` does. Resolves with the signal's name. */
export async function signalContainer(container: DockerContainer, name?: string): Promise<string> {
  const { Config } = await container.inspect();
  const signal = name ?? (Config as { StopSignal?: string }).StopSignal ?? 'SIGTERM';
  await container.kill({ signal }).catch((error: unknown) => {
    if (!isGoneError(error)) throw error;
  });
  return signal;
}

export async function stateOf(container: DockerContainer): Promise<NodeState> {
  const { State } = await container.inspect();
  if (State.Paused) return 'paused';
  return State.Running ? 'running' : 'dead';
}

interface StartedContainer {
  readonly container: DockerContainer;
  readonly ended: Promise<ContainerEnd>;
}

/** Attaches to a container that is about to start. */
async function attach(
  container: DockerContainer,
  { output }: ContainerSpec,
): Promise<StartedContainer> {
  const stream = await container.attach({ stream: true, stdout: true, stderr: true });
  const files = [output.stdout, output.stderr].map((path) =>
    createWriteStream(path, { flags: 'a' }),
  );
  container.modem.demuxStream(stream, files[0]!, files[1]!);
  const written = finished(stream)
    .catch(() => {})
    .then(() => Promise.all(files.map((file) => finished(file.end()))));
  const exited = container.wait({ condition: 'next-exit' }) as Promise<{ StatusCode: number }>;
  const ended = exited.then(
    async ({ StatusCode: status }) => {
      await written;
      return { status, description: status === sigkilled ? 'SIGKILL' : exitedWith(status) };
    },
    () => ({ status: -1, description: 'the Docker daemon is gone' }),
  );
  return { container, ended };
}

/** 128 plus the signal's number, as in shells. */
const sigkilled = 137;

async function toRunningContainer({
  container,
  ended,
}: StartedContainer): Promise<RunningContainer> {
  const { State, NetworkSettings } = await container.inspect();
  const status = State.ExitCode;
  return {
    // A container that has exited already is reported with the exit code from the inspection.
    container,
    ended: State.Running ? ended : Promise.resolve({ status, description: exitedWith(status) }),
    hostPort: (port) => Number(NetworkSettings.Ports[`${port}/tcp`]?.[0]?.HostPort ?? 0),
  };
}

const cannotStart = ({ role, image, platform }: ContainerSpec, cause: unknown): Error =>
  environmentError(
    `the container of ${role} cannot be started: ${daemonMessage(cause)}`,
    platform !== undefined && daemonMessage(cause).includes('platform')
      ? `docker pull --platform ${platform} ${image} gets that image; or change the role's platform`
      : undefined,
    cause,
  );
