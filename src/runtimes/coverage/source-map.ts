/** Finds and parses the source maps of compiled files. */
import { dirname, resolve } from 'node:path';
import { AnyMap, type TraceMap } from '@jridgewell/trace-mapping';
import { readSource } from './read-source.ts';

export interface LoadedSourceMap {
  readonly map: TraceMap;
  /** The folder to which the map's source names are relative. */
  readonly folder: string;
}

/** Loads the map that the file's last comment names or contains, or else `<path>.map`. */
export function loadSourceMap(path: string, source: string): LoadedSourceMap | undefined {
  const [, named = `${path}.map`] = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(source) ?? [];
  const [, inline] = /^data:.*;base64,(.*)$/.exec(named) ?? [];
  if (inline !== undefined) return parseMap(Buffer.from(inline, 'base64').toString(), path);
  const file = resolve(dirname(path), named);
  return parseMap(readSource(file), file);
}

/** Returns undefined for a missing or invalid map. The compiled file is then reported as is. */
export function parseMap(json: string | undefined, file: string): LoadedSourceMap | undefined {
  try {
    return json === undefined ? undefined : { map: new AnyMap(json), folder: dirname(file) };
  } catch {
    return undefined;
  }
}
