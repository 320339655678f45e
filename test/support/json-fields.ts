/**
 * Lists the fields of the JSON and JSONL files of runs or campaigns, one string each:
 *
 *     history.jsonl(nemesis:lost-reply stop).value.evidence.lostReplies[].numbers[]: number
 *     calls.json[].end: "refused"
 *
 * Parentheses name the kind of a record, because its fields depend on that. A field has its JSON
 * type, or its value if scripts branch on that. Keys that are data, such as node ids, become `*`.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fields } from '../../src/core/data/fields.ts';

/** For each group of runs, the fields that released versions wrote. */
export const releasedFieldsFolder: string = join(
  import.meta.dirname,
  '../fixtures/released/fields',
);

const pathsWithClosedValues: readonly RegExp[] = [
  /^\w+\.jsonl?\.(?:format|version|verdict|type)$/,
  /^calls\.json\[\]\.end$/,
  /\.lostReplies\[\]\.mode$/,
];

/** Objects whose keys are the names of options, files, probe results, tables or columns. */
const pathWithDataKeys =
  /\.(?:probes|tables)$|rows\[\]\.(?:before|after|key)$|^plan\.json\.options$|^shrunk\.json\.files$/;
/** A thread, a node of the fixtures, or a link. */
const dataKey = /^(?:\d+|n\d+|db|api(?:-\d+)?|ledger)$|→/;

export function releasedFieldsOf(group: string): string[] {
  return readFileSync(join(releasedFieldsFolder, `${group}.txt`), 'utf8')
    .trimEnd()
    .split('\n');
}

export function jsonFieldsIn(folders: readonly string[]): Set<string> {
  const found = new Set<string>();
  for (const file of folders.flatMap(jsonFilesIn)) {
    const text = readFileSync(file, 'utf8');
    const records = file.endsWith('.jsonl') ? text.split('\n').filter(Boolean) : [text];
    for (const record of records) addFields(found, basename(file), JSON.parse(record));
  }
  return found;
}

const jsonFilesIn = (folder: string): string[] =>
  globSync(['*.{json,jsonl}', 'nodes/*/*.jsonl'], { cwd: folder }).map((file) =>
    join(folder, file),
  );

function addFields(found: Set<string>, path: string, value: unknown): void {
  if (value === null) return;
  if (Array.isArray(value)) {
    for (const item of value) addFields(found, `${path}[]`, item);
  } else if (typeof value === 'object') {
    const kind = kindOf(path, fields(value));
    const prefix = kind === undefined ? path : `${path}(${kind})`;
    for (const [key, field] of Object.entries(value))
      addFields(found, `${prefix}.${nameOf(path, key)}`, field);
  } else {
    const isClosed = pathsWithClosedValues.some((pattern) => pattern.test(path));
    found.add(`${path}: ${isClosed ? JSON.stringify(value) : typeof value}`);
  }
}

function nameOf(path: string, key: string): string {
  if (pathWithDataKeys.test(path) || dataKey.test(key)) return '*';
  // A figure may be about one action: `operationsOk: deposit`.
  return key.replace(/: .*/, ' of *');
}

function kindOf(path: string, record: Readonly<Record<string, unknown>>): string | undefined {
  const { process, f, event, checker, type } = record;
  if (path === 'history.jsonl' && typeof process === 'string') return `${process} ${String(f)}`;
  if (path === 'trace.jsonl') return String(event);
  if (path.endsWith('.checks[]')) return String(checker);
  return path.endsWith('.findings[]') ? String(type) : undefined;
}
