/** The character devices in `/dev`. The random ones draw from the seed. */
import type { Random } from '../../../core/random.ts';
import { syscallError } from './path-resolver.ts';

export interface Device {
  /** Fills the buffer. If this is absent, reads return end of file. */
  readonly read?: (bytes: Buffer) => void;
  /** If this is absent, writes are discarded. */
  readonly write?: (bytes: Buffer) => void;
}

export function devicesOf(
  random: Random,
  print: (output: 1 | 2, text: string) => void,
): ReadonlyMap<string, Device> {
  const zeros = (bytes: Buffer): void => void bytes.fill(0);
  const noise = (bytes: Buffer): void => {
    for (let index = 0; index < bytes.length; index++) bytes[index] = random.integer(0, 255);
  };
  return new Map<string, Device>([
    ['/dev/null', {}],
    ['/dev/zero', { read: zeros }],
    ['/dev/full', { read: zeros, write: noSpace }],
    ['/dev/random', { read: noise }],
    ['/dev/urandom', { read: noise }],
    ['/dev/stdout', { write: (bytes) => print(1, bytes.toString()) }],
    ['/dev/stderr', { write: (bytes) => print(2, bytes.toString()) }],
  ]);
}

function noSpace(): never {
  throw syscallError('ENOSPC', { syscall: 'write' });
}
