/** Reads the YAML of one Compose file: anchors, merge keys, `!reset` and `!override`. */
import { readFileSync } from 'node:fs';
import { isNode, isScalar, Pair, parseDocument, Scalar, visit, type Document } from 'yaml';
import { decodeText } from '../core/decode-text.ts';
import { messageOf, usageError } from '../core/errors.ts';
import { interpolate, type Variables } from './interpolate.ts';
import { asMapping, at, isMapping, type Mapping } from './values.ts';

export type KeyPath = readonly string[];

export interface ComposeDocument {
  /** Interpolated. Every scalar is a string or null, and no `x-` section is left at the top. */
  readonly content: Mapping;
  /** The keys tagged `!reset` or `!override`, whose values from earlier files are discarded. */
  readonly replaced: readonly KeyPath[];
}

export function readText(path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (cause) {
    const isMissing = (cause as NodeJS.ErrnoException).code === 'ENOENT';
    throw usageError(isMissing ? 'no such file' : messageOf(cause), undefined, cause);
  }
}

export function parseComposeDocument(text: string, variables: Variables): ComposeDocument {
  const replaced: KeyPath[] = [];
  const convert = (value: unknown, path: KeyPath): unknown => {
    // An alias inside its own anchor has no end.
    if (path.length > depthMax) throw usageError(`${path[0]} is nested too deeply`);
    if (typeof value === 'string') return at(path.join('.'), () => interpolate(value, variables));
    if (['number', 'bigint', 'boolean'].includes(typeof value)) return String(value);
    if (Array.isArray(value)) return value.map((item, i) => convert(item, [...path, String(i)]));
    if (!isMapping(value)) return null;
    const entries = Object.entries(value).flatMap(([written, field]) => {
      const key = isFormatKey(path) ? written.toLowerCase() : written;
      if (path.length === 0 && key.startsWith('x-')) return [];
      if (!key.startsWith(marker)) return [[key, convert(field, [...path, key])]];
      replaced.push([...path, key.slice(marker.length)]);
      return [];
    });
    return Object.fromEntries(entries);
  };
  return { content: asMapping(convert(parseYaml(text), [])), replaced };
}

const depthMax = 40;

/** Keys that the format defines may have any case; the names that users choose keep theirs. */
const isFormatKey = (parent: KeyPath): boolean =>
  parent.length === 0 || (parent.length === 2 && parent[0] === 'services');

function parseYaml(text: string): unknown {
  const options = { merge: true, intAsBigInt: true, logLevel: 'error' } as const;
  let document = parseDocument(text, options);
  // YAML forbids tabs as indentation, but their meaning is clear.
  if (document.errors.length > 0)
    document = parseDocument(
      text.replaceAll(/^\t+/gm, (tabs) => '  '.repeat(tabs.length)),
      options,
    );
  try {
    if (document.errors.length > 0) throw document.errors[0]!;
    markReplaced(document);
    return document.toJS({ maxAliasCount: 10_000 });
  } catch (cause) {
    throw usageError(messageOf(cause).replace(/:?\n[^]*/, ''), undefined, cause);
  }
}

/** A tag becomes an extra key beside the tagged one, so that it follows aliases and merge keys. */
function markReplaced(document: Document): void {
  visit(document, {
    Map(_, map) {
      map.items = map.items.flatMap((pair) => {
        const tag = isNode(pair.value) ? pair.value.tag : undefined;
        if (!isScalar(pair.key) || (tag !== '!reset' && tag !== '!override')) return [pair];
        const mark = new Pair(new Scalar(marker + String(pair.key.value)), null);
        return tag === '!reset' ? [mark] : [mark, pair];
      });
    },
  });
}

const marker = '\0';
