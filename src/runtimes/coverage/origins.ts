/** Follows a script back to the files that it was made of, through bundling and compiling. */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eachMapping, originalPositionFor, sourceContentFor } from '@jridgewell/trace-mapping';
import { mapOf, type Mapped, parseMap } from './source-map.ts';
import { columnAfter, type Insertion, lineStartsOf } from './positions.ts';
import { textOf, withoutBom } from './text-of.ts';

/** What V8 has compiled. */
export interface Script {
  readonly path: string;
  /** In the text that V8 has. */
  readonly lineStarts: readonly number[];
  /** By default the file's. */
  readonly source?: string | undefined;
  /** As JSON. By default the one that the source names, or that lies beside it. */
  readonly map?: string | undefined;
  /** What V8's text has more than the source, or than the output that `map` describes. */
  readonly insertions?: readonly Insertion[];
}

export interface Origin {
  readonly path: string;
  readonly source: string;
  /**
   * Pairs of an offset in the source and one in the script, sorted. Absent if the script has the
   * source's own lines.
   */
  readonly pairs?: readonly (readonly [inSource: number, inScript: number])[];
}

export function originsOf(script: Script, isWanted: (path: string) => boolean): Origin[] {
  const source = script.source ?? textOf(script.path) ?? '';
  const own =
    script.map === undefined ? mapOf(script.path, source) : parseMap(script.map, script.path);
  if (own === undefined) return isWanted(script.path) ? [{ path: script.path, source }] : [];
  const sources = memoized((mapped: Mapped) =>
    memoized((name: string) => {
      const path = resolve(mapped.folder, name.startsWith('file:') ? fileURLToPath(name) : name);
      if (!isWanted(path)) return undefined;
      const text = withoutBom(sourceContentFor(mapped.map, name)) ?? textOf(path);
      if (text === undefined) return undefined;
      const next = mapped === own ? mapOf(path, text) : undefined;
      const pairs: [number, number][] = [];
      return { path, source: text, lineStarts: lineStartsOf(text), next, pairs };
    }),
  );
  const found = new Set<NonNullable<ReturnType<ReturnType<typeof sources>>>>();
  eachMapping(own.map, (mapping) => {
    if (mapping.source === null) return;
    let file = sources(own)(mapping.source);
    let line = mapping.originalLine;
    let column = mapping.originalColumn;
    if (file?.next !== undefined) {
      const original = originalPositionFor(file.next.map, { line, column });
      if (original.source === null) return;
      file = sources(file.next)(original.source);
      line = original.line;
      column = original.column;
    }
    const inScript = scriptOffset(script, mapping.generatedLine, mapping.generatedColumn);
    file?.pairs.push([(file.lineStarts[line - 1] ?? Infinity) + column, inScript]);
    if (file !== undefined) found.add(file);
  });
  return Array.from(found, (file) => ({
    path: file.path,
    source: file.source,
    pairs: file.pairs.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]),
  }));
}

export const scriptOffset = (
  { lineStarts, insertions = [] }: Script,
  line: number,
  column: number,
) => (lineStarts[line - 1] ?? Infinity) + columnAfter(insertions, line, column);

function memoized<Key, Value>(make: (key: Key) => Value): (key: Key) => Value {
  const made = new Map<Key, Value>();
  return (key) => (made.has(key) ? made : made.set(key, make(key))).get(key)!;
}
