/** Named volumes that `driver_opts` bind to a folder of the host. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fields } from '../../core/data/fields.ts';
import { isWithin } from '../../core/host/paths.ts';
import type { ServiceFields } from './fields.ts';
import { hostPath, type Mount } from './mounts.ts';

/**
 * The service's volumes. A bound one usually holds data, and then starts empty like any other. It
 * becomes a bind mount if the command needs a script or a configuration file in it.
 */
export function mountedVolumesOf(
  service: ServiceFields,
  declared: unknown,
  folder: string,
): Mount[] {
  const { entrypoint = [], command = [], volumes = {} } = service;
  const paths = [...entrypoint, ...command]
    .flatMap((argument) => argument.split(/[\s"';=]+/))
    .filter((word) => /^\/.*\.(sh|conf|cnf|cfg|properties|toml|ya?ml)$/.test(word));
  return Object.values(volumes).map((mount) => {
    const { o: options, device } = fields(fields(fields(declared)[mount.source])['driver_opts']);
    if (typeof device !== 'string' || !String(options).includes('bind')) return mount;
    const source = join(hostPath(device, folder), mount.subpath ?? '');
    const { target, readOnly } = mount;
    const isNeeded = paths.some(
      (path) => isWithin(path, target) && existsSync(join(source, posix.relative(target, path))),
    );
    return isNeeded ? { type: 'bind', source, target, readOnly } : mount;
  });
}
