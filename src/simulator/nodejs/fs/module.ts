/**
 * Chooses the `node:fs` of a program: the simulated one, or the real one if its host has no
 * simulated disk, as for the test's clients.
 */
import fs from 'node:fs';
import type { NodeJsHost } from '../host.ts';
import { refusing } from '../refusing.ts';
import { fsOf, type HostOfFs, type ProcessOfFs } from './fs.ts';
import { realFsOn } from './real-fs.ts';

/** Functions that are not simulated, such as `symlink`, end the run when they are called. */
export function fsModuleOf(
  host: HostOfFs & Pick<NodeJsHost, 'disk' | 'refuse' | 'await'>,
  process: ProcessOfFs,
): object {
  if (host.disk === undefined) return realFsOn(host);
  const { promises, ...simulated } = fsOf(host, host.disk, process);
  return {
    ...refusing(host, 'fs', fs),
    ...simulated,
    promises: { ...refusing(host, 'fs.promises', fs.promises), ...promises },
  };
}
