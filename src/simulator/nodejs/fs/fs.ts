/** `node:fs` on the disk of a simulated host, in all three styles. */
import fs from 'node:fs';
import { promisify } from 'node:util';
import type { SimulatedDisk } from '../../../runtimes/disks/model/disk.ts';
import type { NodeJsHost } from '../host.ts';
import { throwIfAborted } from '../system-error.ts';
import { bufferCalls } from './buffer-calls.ts';
import { promisesOf } from './fs-promises.ts';
import { copyCalls } from './copies.ts';
import { devicesOf } from './devices.ts';
import { lookUpCalls } from './look-up-calls.ts';
import { nameCalls } from './name-calls.ts';
import { openFileCalls } from './open-file-calls.ts';
import { OpenFiles } from './open-files.ts';
import { type HostOfScheduler, runAtOnce, schedulerOn } from './operation.ts';
import { placesIn } from './places.ts';
import { specialCallbacks } from './special-callbacks.ts';
import type { Storage } from './storage.ts';
import { streamsBy } from './streams.ts';
import { callbackOf, synchronous, withBuffers, withCallbacks, withNative } from './styles.ts';
import { watchFileCalls } from './watch-file.ts';
import { watchCalls } from './watch.ts';
import { wholeFileCalls } from './whole-files.ts';

/** What the calls need of the program's `process`. */
export interface ProcessOfFs {
  cwd(): string;
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown };
}

export type HostOfFs = HostOfScheduler & Pick<NodeJsHost, 'wallNow' | 'occupy' | 'handles'>;

export function fsOf(host: HostOfFs, disk: SimulatedDisk, process: ProcessOfFs) {
  const fileSemantics = host.rules?.fileSemantics !== false;
  const storage = storageOf(host, disk, process, fileSemantics);
  const scheduler = schedulerOn(host);
  const files = new OpenFiles(storage);
  const ofOpenFiles = openFileCalls(files);
  const ofBuffers = bufferCalls(files);
  const whole = wholeFileCalls(storage, files);
  const ofNames = nameCalls(storage, () => lettersOf(host));
  const ofPaths = {
    ...(fileSemantics ? wholeFileCalls(storage, files, throwIfAborted) : whole),
    ...ofNames,
    ...lookUpCalls(storage),
    ...copyCalls(storage, { ...whole, ...ofNames }),
  };
  const others = { ...ofOpenFiles, ...ofPaths };
  const callbacks = { ...withCallbacks(others, scheduler), ...withBuffers(ofBuffers, scheduler) };
  const streams = streamsBy(callbacks);
  const existsSync = (path: unknown): boolean => {
    try {
      runAtOnce(ofPaths.access(path));
      return true;
    } catch {
      return false;
    }
  };
  const { watch, iterate } = watchCalls(host, storage);
  const promises = promisesOf({
    callbacks,
    ofPaths,
    ofOpenFiles,
    scheduler,
    streams,
    fileSemantics,
  });
  const { Stats, Dirent, constants } = fs;
  return {
    Stats,
    Dirent,
    constants,
    ...withNative({
      ...synchronous({ ...others, ...whole, ...ofBuffers }, (ms) => host.occupy?.(ms)),
      ...callbacks,
    }),
    ...(fileSemantics && specialCallbacks(callbacks)),
    ...streams,
    existsSync,
    exists: existsBy(existsSync, host),
    watch,
    ...watchFileCalls(host, storage),
    promises: { ...promises, watch: iterate },
  };
}

function storageOf(
  host: HostOfFs,
  disk: SimulatedDisk,
  process: ProcessOfFs,
  hasDevices: boolean,
): Storage {
  const print: Storage['print'] = (output, text) =>
    void (output === 1 ? process.stdout : process.stderr).write(text);
  return {
    disk,
    places: placesIn(disk.tree, () => process.cwd()),
    devices: hasDevices ? devicesOf(host.random.fork('devices'), print) : undefined,
    nowMs: () => host.wallNow(),
    print,
  };
}

/** Its callback has no error, so it has a promise form of its own. */
function existsBy(existsSync: (path: unknown) => boolean, host: HostOfFs): object {
  const exists = (...all: readonly unknown[]): void => {
    const [[path], callback] = callbackOf(all);
    host.after(0, () => callback(existsSync(path)));
  };
  const promised = (path: unknown) => new Promise((resolve) => exists(path, resolve));
  return Object.assign(exists, { [promisify.custom]: promised });
}

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'.split('');

/** The end of a temporary folder's name. */
const lettersOf = ({ random }: HostOfFs): string =>
  Array.from({ length: 6 }, () => random.pick(letters)).join('');
