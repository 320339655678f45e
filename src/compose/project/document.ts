/** Reads the YAML of one Compose file: anchors, merge keys, `!reset` and `!override`. */
import { statSync } from 'node:fs';
import { isNode, isScalar, Pair, Scalar, visit, type Document } from 'yaml';
import { readText } from '../../core/text/decode-text.ts';
import { messageOf, usageError } from '../../core/errors.ts';
import { interpolate, type VariableLookup } from './interpolate.ts';
import { checkLimit } from './limits.ts';
import { asMapping, withLocation, isMapping, type Mapping } from './values.ts';
import { inCurrentFormat } from './version-one.ts';
import { parseYaml } from './yaml.ts';

export type KeyPath = readonly string[];

export interface ComposeDocument {
  /** Interpolated. Every scalar is a string or null, and no `x-` section is left at the top. */
  readonly content: Mapping;
  /** The keys tagged `!reset` or `!override`, whose values from earlier files are discarded. */
  readonly replaced: readonly KeyPath[];
}

/**
 * Reads a text file, or throws a usage error. With `isLimited`, a file that is too large is
 * refused, as is an endless device such as `/dev/zero`.
 */
export function readComposeText(path: string, { isLimited = true } = {}): string {
  try {
    const stats = statSync(path);
    const isEndless = stats.isCharacterDevice() && path !== '/dev/null';
    if (isLimited) checkLimit('fileBytes', isEndless ? Infinity : stats.size);
    return readText(path);
  } catch (cause) {
    const isMissing = (cause as NodeJS.ErrnoException).code === 'ENOENT';
    throw usageError(isMissing ? 'no such file' : messageOf(cause), undefined, cause);
  }
}

/** Parses a Compose file and substitutes `variables` in its values. */
export function parseComposeDocument(text: string, variables: VariableLookup): ComposeDocument {
  const replaced: KeyPath[] = [];
  // Converts one parsed value recursively. It also takes out the keys that `markReplaced` added,
  // and records their paths in `replaced`.
  const convert = (value: unknown, path: KeyPath, ancestors: readonly unknown[]): unknown => {
    // An alias inside its own anchor would recurse forever.
    if (ancestors.includes(value)) throw usageError(`${path[0]} contains itself`);
    const inner = [...ancestors, value];
    if (typeof value === 'string')
      return withLocation(path.join('.'), () => interpolate(value, variables));
    if (['number', 'bigint', 'boolean'].includes(typeof value)) return String(value);
    if (Array.isArray(value))
      return value.map((item, i) => convert(item, [...path, String(i)], inner));
    if (!isMapping(value)) return null;
    const entries = Object.entries(value).flatMap(([written, field]) => {
      const key = isFormatKey(path) ? written.toLowerCase() : written;
      if (path.length === 0 && key.startsWith('x-')) return [];
      if (!key.startsWith(marker)) return [[key, convert(field, [...path, key], inner)]];
      replaced.push([...path, key.slice(marker.length)]);
      return [];
    });
    return Object.fromEntries(entries);
  };
  const parsed = parseYaml(text, { intAsBigInt: true, uniqueKeys: true, edit: markReplaced });
  const content = isMapping(parsed) ? inCurrentFormat(parsed) : parsed;
  return { content: asMapping(convert(content, [], [])), replaced };
}

/**
 * Whether the keys below `parent` are defined by the Compose format: those at the top and those of
 * a service. They may have any case, whereas names that users choose keep theirs.
 */
const isFormatKey = (parent: KeyPath): boolean =>
  parent.length === 0 || (parent.length === 2 && parent[0] === 'services');

/**
 * Records each `!reset` or `!override` tag as an extra key, `marker` plus the tagged key's name. A
 * tag would be lost when the document becomes a plain value, but a key survives and follows aliases
 * and merge keys. `!reset` also drops the tagged value.
 */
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

/** The prefix of the keys that `markReplaced` adds. */
const marker = '\0';
