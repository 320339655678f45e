/**
 * Connects to the user's Docker daemon through testcontainers, and explains failures.
 * testcontainers is imported lazily, because loading it takes longer than most dsp commands.
 */
import { connect } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { ContainerRuntimeClient } from 'testcontainers';
import { type DspError, environmentError, messageOf } from '../../core/errors.ts';
import { chooseAnotherContext, currentContext, type DockerContext } from './context.ts';
import { tcpDaemonError } from './tcp-daemon.ts';

export type Docker = ContainerRuntimeClient['container']['dockerode'];
export type DockerContainer = ReturnType<Docker['getContainer']>;

/**
 * Throws an environment error that says why Docker cannot be used: not installed, not started, or
 * no permission.
 */
export async function connectDocker(): Promise<Docker> {
  adoptContext();
  refuseSsh();
  // The default of the `docker` command, which its client library lacks.
  if (process.env['DOCKER_TLS_VERIFY'] === '1')
    process.env['DOCKER_CERT_PATH'] ||= join(homedir(), '.docker');
  // The address at which containers' ports are published. Without it, testcontainers pulls an image
  // to find it out.
  process.env['TESTCONTAINERS_HOST_OVERRIDE'] ??= 'localhost';
  const { getContainerRuntimeClient } = await import('testcontainers');
  // If the named daemon does not respond, testcontainers would fall back to another one.
  const named = namedSocket();
  if (named !== undefined && (await connectError(named)) !== undefined) throw await noDocker();
  await checkTcpDaemon();
  const client = await getContainerRuntimeClient().catch(async () => {
    throw await noDocker();
  });
  const { dockerode } = client.container;
  const { socketPath } = dockerode.modem as { readonly socketPath?: string };
  if (named !== undefined && named !== socketPath) throw await noDocker();
  return dockerode;
}

/** The context from which `DOCKER_HOST` was set, if any. */
let context: DockerContext | undefined;

/**
 * Sets `DOCKER_HOST` from the current Docker context, because testcontainers reads only that
 * variable. The reaper, the process that removes a run's leftovers, inherits it, and so cleans the
 * same daemon even if the user switches contexts during the run.
 */
function adoptContext(): void {
  const current = currentContext(process.env);
  if (current === undefined) return;
  context = current;
  process.env['DOCKER_HOST'] = current.host;
}

function refuseSsh(): void {
  const { DOCKER_HOST: named } = process.env;
  if (named?.startsWith('ssh://') !== true) return;
  throw environmentError(
    `dsp cannot use the Docker daemon at ${named}, because it does not connect through SSH`,
    'forward the socket with ssh -L /tmp/docker.sock:/var/run/docker.sock HOST, and set DOCKER_HOST=unix:///tmp/docker.sock',
  );
}

/**
 * Throws if `DOCKER_HOST` is a TCP address that does not work. testcontainers would hide the
 * reason, such as a wrong certificate.
 */
async function checkTcpDaemon(): Promise<void> {
  const why = await tcpDaemonError(process.env);
  if (why === undefined) return;
  const { DOCKER_HOST: named } = process.env;
  const where = context
    ? `${named}, of the context ${JSON.stringify(context.name)}`
    : `DOCKER_HOST ${named}`;
  throw environmentError(
    `no Docker daemon responds at ${where}: ${why}`,
    `start it, or ${context ? chooseAnotherContext : 'unset DOCKER_HOST'}; TLS needs DOCKER_TLS_VERIFY=1, and ca.pem, cert.pem and key.pem in DOCKER_CERT_PATH`,
  );
}

/** Not every implementation of the API lists its components. */
interface VersionInfo {
  readonly Components?: readonly { readonly Name: string }[];
}

/** Whether the daemon reports itself as Podman. */
export async function isPodman(docker: Docker): Promise<boolean> {
  const version: VersionInfo = await docker.version();
  return version.Components?.some(({ Name }) => Name === 'Podman Engine') === true;
}

/** Pulls an image with the user's credentials for its registry. */
export async function pullImage(image: string, platform?: string): Promise<void> {
  const { getContainerRuntimeClient, ImageName } = await import('testcontainers');
  const client = await getContainerRuntimeClient();
  await client.image.pull(ImageName.fromString(image), { force: false, platform });
}

const defaultSocket = '/var/run/docker.sock';
const socketScheme = 'unix://';

/** The socket that `DOCKER_HOST` names, if any. */
function namedSocket(): string | undefined {
  const { DOCKER_HOST: named } = process.env;
  return named?.startsWith(socketScheme) === true ? named.slice(socketScheme.length) : undefined;
}

/**
 * Builds the error that explains why no daemon was found. It tries the socket itself, because that
 * error has details that testcontainers' error lacks.
 */
async function noDocker(): Promise<DspError> {
  const { DOCKER_HOST: named } = process.env;
  const socket = namedSocket() ?? defaultSocket;
  const isSocket = named === undefined || namedSocket() !== undefined;
  const code = isSocket ? await connectError(socket) : undefined;
  if (context !== undefined && code !== 'EACCES')
    return environmentError(
      `no Docker daemon responds at ${context.host}, of the context ${JSON.stringify(context.name)}`,
      `start it, or ${chooseAnotherContext}`,
    );
  if (!isSocket)
    return environmentError(
      `no Docker daemon responds at DOCKER_HOST ${named}`,
      'start it, or unset DOCKER_HOST',
    );
  switch (code ?? 'nothing') {
    case 'EACCES':
      return environmentError(
        `permission to use the Docker daemon at ${socket} is denied`,
        'add this user to the group docker, or use a rootless daemon',
      );
    case 'ENOENT':
      return environmentError(
        `no Docker daemon: ${socket} does not exist`,
        'install Docker and start it',
      );
    default:
      return environmentError(`no Docker daemon responds at ${socket}`, 'start the daemon');
  }
}

/** Connects to a Unix socket. Resolves with the error's code, or undefined on success. */
const connectError = (path: string): Promise<string | undefined> =>
  new Promise((resolve) => {
    const socket = connect({ path });
    socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code));
    socket.on('connect', () => {
      socket.destroy();
      resolve(undefined);
    });
  });

/** The daemon's own message, without the client's prefix. */
export const daemonMessage = (thrown: unknown): string =>
  messageOf(thrown)
    .replace(/^\(HTTP code \d+\) [^-]*- /, '')
    .trim();

/** Whether the object does not exist, or is already being removed. */
export const isGoneError = (thrown: unknown): boolean =>
  [404, 409].includes((thrown as { readonly statusCode?: number }).statusCode ?? 0) ||
  // Podman's equivalent of 409 has the status 500.
  messageOf(thrown).includes('container state improper');
