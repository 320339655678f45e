/** Parses the entries of a service's `volumes`, in their short and long forms. */
import { posix, resolve } from 'node:path';
import { homeFolder } from '../../core/host/home.ts';
import { fields } from '../../core/data/fields.ts';
import { asBoolean, asString, expected, isMapping, optional } from './values.ts';

export interface Mount {
  /** `bind`, `volume`, `tmpfs`, … */
  readonly type: string;
  /** An absolute path of this host, or a volume's name. Empty for an anonymous volume. */
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  /** The folder within the volume, if only that folder is mounted. */
  readonly subpath?: string;
}

/** A key that is equal for mounts which show the same files. */
export const volumeOf = ({ source, subpath }: Mount): string =>
  subpath ? posix.join(source, subpath) : source;

/** Relative paths are resolved against `folder`. */
export function parseMount(entry: unknown, folder: string): Mount {
  const { type, source, target, readOnly } = isMapping(entry)
    ? {
        type: asString(entry['type']),
        source: optional(entry['source'], asString) ?? '',
        target: asString(entry['target']),
        readOnly: optional(entry['read_only'], asBoolean) ?? false,
      }
    : parseShortForm(asString(entry));
  const subpath = optional(fields(fields(entry)['volume'])['subpath'], asString);
  return {
    type,
    source: type === 'bind' ? hostPath(source, folder) : source,
    target: posix.normalize(target).replace(/(?<=.)\/$/, ''),
    readOnly,
    ...(subpath && { subpath }),
  };
}

/** Makes a host path absolute: `~` is the home folder, and a relative path starts at `folder`. */
export const hostPath = (path: string, folder: string): string =>
  resolve(folder, path.replace(/^~(?=\/|$)/, homeFolder()));

/** Parses `TARGET` or `SOURCE:TARGET[:MODE]`. */
function parseShortForm(entry: string): Mount {
  // Splits at colons, except the colon of a Windows drive letter (`C:\data`). The alternatives
  // match a colon that follows no single letter, one that no slash follows, and the colon in
  // `v:/data`, where `v` is a volume's name.
  const parts = entry.split(/(?<!(?:^|:)[A-Za-z]):|:(?![\\/])|(?<=^[A-Za-z]):(?=\/[^:]*$)/);
  if (parts.length > 3 || parts.includes('')) throw expected('SOURCE:TARGET[:MODE]', entry);
  const [source = '', target, mode = ''] = parts;
  if (target === undefined) return { type: 'volume', source: '', target: source, readOnly: false };
  // A source that looks like a path is a bind mount. Anything else names a volume.
  const type = /^([./~]|[A-Za-z]:|\\\\)/.test(source) ? 'bind' : 'volume';
  return { type, source, target, readOnly: mode.split(',').includes('ro') };
}
