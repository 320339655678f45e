/** The controller's side of a process that serves a node's disk. */
import { spawn } from 'node:child_process';
import { extname, resolve as resolvePath } from 'node:path';
import { fileURLToPath } from 'node:url';
import { environmentError } from '../../../core/errors.ts';
import type { ServedDisk } from './served-disk.ts';

type Calls = {
  readonly [Call in keyof ServedDisk]: (
    ...given: Parameters<ServedDisk[Call]>
  ) => Promise<Awaited<ReturnType<ServedDisk[Call]>>>;
};

const calls: Readonly<Record<keyof ServedDisk, true>> = {
  open: true,
  show: true,
  hide: true,
  settle: true,
  ready: true,
  losePower: true,
  damage: true,
  repair: true,
  fail: true,
  fill: true,
  slow: true,
  heal: true,
  read: true,
  activity: true,
  keep: true,
};

export interface DiskCall {
  readonly id: number;
  readonly call: keyof ServedDisk;
  readonly arguments: readonly unknown[];
}

export interface DiskAnswer {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: string;
}

export interface DiskProcess {
  readonly pid: number;
  /** Runs a program in the mount namespace where the disk is, with the same working folder. */
  readonly prefix: readonly string[];
  /** The same with another working folder. */
  prefixIn(workingFolder: string): readonly string[];
  readonly disk: Calls;
}

/** Started as another user, it needs user namespaces. */
const isRoot = process.getuid?.() === 0;

/** Starts a process that leads its own group and ends with this one. It mounts nothing yet. */
export function startDiskProcess(
  folder: string,
  seed: string,
  networkPrefix: readonly string[] = [],
): DiskProcess {
  const main = fileURLToPath(new URL(`./disk-main${extname(import.meta.url)}`, import.meta.url));
  const namespaces = isRoot ? ['--mount'] : ['--mount', '--map-root-user'];
  const [file, ...args] = [...networkPrefix, 'unshare', ...namespaces, process.execPath, main];
  const started = spawn(file, [...args, folder, seed], {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    detached: true,
  });
  const { pid } = started;
  if (pid === undefined) throw environmentError(`no disk can be served: unshare is not installed`);
  let errors = '';
  started.stderr!.on('data', (data: Buffer) => (errors += data.toString()));
  const waiting = new Map<number, (answer: DiskAnswer) => void>();
  started.on('message', (answer: DiskAnswer) => {
    waiting.get(answer.id)?.(answer);
    waiting.delete(answer.id);
  });
  started.on('close', () => {
    for (const [id, answer] of waiting)
      answer({ id, error: `its process ended: ${errors.trim()}` });
  });
  let asked = 0;
  const ask = (call: keyof ServedDisk, given: readonly unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const id = (asked += 1);
      waiting.set(id, ({ result, error }) =>
        error === undefined
          ? resolve(result)
          : reject(environmentError(`the disk over ${folder} failed: ${error}`)),
      );
      started.send({ id, call, arguments: given } satisfies DiskCall, (error) => {
        if (error !== null) waiting.get(id)?.({ id, error: errors.trim() || error.message });
      });
    });
  const disk = Object.fromEntries(
    Object.keys(calls).map((call) => [
      call,
      (...given: readonly unknown[]) => ask(call as keyof ServedDisk, given),
    ]),
  ) as unknown as Calls;
  const prefixIn = (workingFolder: string) => inNamespaceOf(pid, workingFolder);
  return { pid, prefix: prefixIn('.'), prefixIn, disk };
}

/** Entering a mount namespace changes the working folder. */
const inNamespaceOf = (pid: number, workingFolder: string): readonly string[] => [
  'nsenter',
  ...(isRoot ? [] : [`--user=/proc/${pid}/ns/user`, '--preserve-credentials']),
  `--mount=/proc/${pid}/ns/mnt`,
  'sh',
  '-c',
  'cd "$0" && exec "$@"',
  resolvePath(workingFolder),
];
