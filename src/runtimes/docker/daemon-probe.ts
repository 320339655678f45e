/**
 * Finds out what the daemon's containers share with this host, by starting one. The daemon's
 * address says little: a local socket may lead into a virtual machine or out of our container, and
 * a remote daemon may have the same folders mounted.
 */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { environmentError } from '../../core/errors.ts';
import type { ContainerSpec } from './container-spec.ts';
import { type RunningContainer, startContainer } from './container.ts';
import { daemonMessage } from './daemon.ts';
import { type DaemonTraits, type NewRun, runFile, sidecarSpec } from './docker-run.ts';
import { visiblePidOf } from './pid.ts';

export interface ProbeOptions {
  /** Any image with Node. */
  readonly image: string;
  /** The run's network. Without one, ports are not tried. */
  readonly network: string | undefined;
  readonly triesPause: boolean;
}

const ownUser = { uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0 };
const mountPoint = '/dsp-probe';
const port = 8476;
const reportMsMax = 60_000;
const connectMsMax = 2000;

/**
 * The program of the probe container. It copies the file `token` in the mounted folder twice: to
 * `root` as root, and to `user` as our user id. The owners of these copies on this host show how
 * ids are mapped. Then it prints the highest id that containers can use, and sends its first
 * argument to each connection.
 */
const script = `
  const fs = require('node:fs');
  const [greeting, uid, gid] = process.argv.slice(1);
  const attempt = (act) => { try { return act(); } catch {} };
  const copyAs = (name) =>
    fs.writeFileSync('${mountPoint}/' + name, fs.readFileSync('${mountPoint}/token'));
  const ends = (attempt(() => fs.readFileSync('/proc/self/uid_map', 'utf8')) || '0 0 4294967295')
    .trim().split('\\n').map((line) => line.trim().split(/ +/))
    .map(([first, , count]) => Number(first) + Number(count) - 1);
  attempt(() => copyAs('root'));
  attempt(() => { process.setgid(Number(gid)); process.setuid(Number(uid)); copyAs('user'); });
  require('node:net')
    .createServer((socket) => socket.on('error', () => {}).end(greeting))
    .listen(${port}, () => console.log('id-max ' + Math.max(...ends) + ';'));
`;

/** Runs the probe container, derives the daemon's traits from what it did, and removes it. */
export async function probeDaemon(run: NewRun, options: ProbeOptions): Promise<DaemonTraits> {
  const folder = runFile(run.spec, 'docker-probe');
  using cleanUp = new DisposableStack();
  cleanUp.defer(() => fs.rmSync(folder, { recursive: true, force: true }));
  const shared = join(folder, 'shared');
  const log = join(folder, 'log');
  const token = randomUUID();
  fs.mkdirSync(shared, { recursive: true });
  fs.chmodSync(shared, 0o1777);
  fs.writeFileSync(join(shared, 'token'), token);
  fs.chmodSync(join(shared, 'token'), 0o644);
  fs.writeFileSync(log, '');
  const specOf = (name: string): ContainerSpec => ({
    ...sidecarSpec(run, name),
    image: options.image,
    network: options.network ?? 'none',
    ports: options.network === undefined ? [] : [port],
    command: ['node', '-e', script, token, String(ownUser.uid), String(ownUser.gid)],
    user: '0:0',
    output: { stdout: log, stderr: log },
  });
  // A daemon that cannot see the shared folder refuses the container, so try again without it.
  const probe = await startContainer(run.docker, {
    ...specOf('_probe'),
    role: 'the probe',
    sharedFiles: { [mountPoint]: shared },
  })
    .catch(() => startContainer(run.docker, { ...specOf('_probe-2'), role: 'the probe' }))
    .catch((error: Error) => {
      throw cannotRunNode(options.image, daemonMessage(error.cause ?? error), error);
    });
  const idMax = await reportedIdMax(probe, log, options.image);
  const ownerOf = (name: string): number | undefined =>
    fs.statSync(join(shared, name), { throwIfNoEntry: false })?.uid;
  // Under a rootless daemon, what root creates in a container belongs to our user on this host.
  const rootMapsToUser = ownerOf('user') !== ownUser.uid && ownerOf('root') === ownUser.uid;
  // Our ids may be beyond the range that containers can use.
  const isUnmapped = Math.max(ownUser.uid, ownUser.gid) > idMax;
  const traits: DaemonTraits = {
    sharesFiles: ownerOf('root') !== undefined,
    writesAsUser: ownerOf('user') === ownUser.uid || rootMapsToUser,
    user: rootMapsToUser || isUnmapped ? { uid: 0, gid: 0 } : ownUser,
    idMax,
    sharesLoopback:
      options.network === undefined || (await greetingAt(probe.hostPort(port))) === token,
    showsProcesses: (await visiblePidOf(probe)) !== undefined,
    pauseError: options.triesPause ? await pauseErrorOf(probe) : undefined,
  };
  // Wait for the removal, because the network cannot be removed during it. If it fails, the run's
  // clean-up tries again.
  await probe.container.remove({ force: true }).catch(() => {});
  return traits;
}

/** Waits until the probe prints its highest id, which also shows that it is ready. */
async function reportedIdMax(probe: RunningContainer, log: string, image: string): Promise<number> {
  let exit: string | undefined;
  void probe.ended.then((end) => (exit = end.description));
  const deadline = AbortSignal.timeout(reportMsMax);
  while (!deadline.aborted) {
    const [, idMax] = /^id-max (\d+);/m.exec(fs.readFileSync(log, 'utf8')) ?? [];
    if (idMax !== undefined) return Number(idMax);
    if (exit !== undefined) break;
    await sleep(10);
  }
  const [firstLine] = fs.readFileSync(log, 'utf8').split('\n');
  const why = [exit ?? `no output within ${reportMsMax / 1000} s`, firstLine].filter(Boolean);
  throw cannotRunNode(image, why.join(': '));
}

const cannotRunNode = (image: string, why: string, cause?: unknown): Error =>
  environmentError(
    `cannot run Node in a container of ${image}: ${why}`,
    'the base image needs Node 26; --image base=IMAGE names another',
    cause,
  );

/**
 * Reads what the port sends on a new connection. It sends nothing itself, because on this host the
 * port may be another program's.
 */
const greetingAt = (hostPort: number): Promise<string | undefined> =>
  text(
    connect({ host: '127.0.0.1', port: hostPort, signal: AbortSignal.timeout(connectMsMax) }),
  ).catch(() => undefined);

async function pauseErrorOf({ container }: RunningContainer): Promise<string | undefined> {
  try {
    await container.pause();
    await container.unpause();
    return undefined;
  } catch (error) {
    return daemonMessage(error);
  }
}
