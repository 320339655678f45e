/**
 * Finds the line on which a service's key is written. Merging loses positions, so the files are
 * parsed again, which only an error needs.
 */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
} from 'yaml';
import { readComposeText } from './document.ts';

export interface ProjectSource {
  readonly path: string;
  /** For messages. */
  readonly name: string;
}

/**
 * Returns `compose.yaml:12`. `files` are in the order in which they were read. If the key's value
 * spans several lines, the one with `word` is chosen. A key that is not written, as for a variable
 * of an env file, gives the line of the service.
 */
export function lineOfKey(
  files: readonly ProjectSource[],
  service: string,
  key: string,
  word?: string,
): string {
  const parsed = files.toReversed().map(({ path, name }) => {
    const text = readComposeText(path);
    return { name, text, document: parseDocument(text, { uniqueKeys: false, logLevel: 'silent' }) };
  });
  const withWord: string[] = [];
  const withKey: string[] = [];
  const withService: string[] = [];
  // The loop also visits the services that it adds, which are those that this one extends.
  const services = new Set([service]);
  for (const each of services)
    for (const { name, text, document } of parsed) {
      const at = (offset: number): string => `${name}:${text.slice(0, offset).split('\n').length}`;
      const child = (parent: unknown, wanted: string) => pairIn(parent, wanted, document);
      const entry = child(child(document.contents, 'services')?.value ?? document.contents, each);
      if (entry === undefined) continue;
      withService.push(at(rangeOf(entry.key)[0]));
      const extended = child(entry.value, 'extends')?.value;
      const parent = child(extended, 'service')?.value ?? extended;
      if (isScalar(parent)) services.add(String(parent.value));
      const pair = child(entry.value, key);
      if (pair === undefined) continue;
      withKey.push(at(rangeOf(pair.key)[0]));
      if (word === undefined) continue;
      const [start, end] = rangeOf(child(pair.value, word)?.key ?? resolved(pair.value, document));
      const index = text.slice(start, end).indexOf(word);
      if (index >= 0) withWord.push(at(start + index));
    }
  return withWord[0] ?? withKey[0] ?? withService[0] ?? files[0]!.name;
}

/** Follows aliases and merge keys. */
function pairIn(parent: unknown, key: string, document: Document): Pair | undefined {
  const mappings = new Set([resolved(parent, document)]);
  for (const mapping of mappings) {
    if (!isMap(mapping)) continue;
    const named = (name: string) =>
      mapping.items.find((pair) => isScalar(pair.key) && pair.key.source === name);
    if (named(key)) return named(key);
    const merged = named('<<')?.value;
    for (const each of isSeq(merged) ? merged.items : [merged])
      mappings.add(resolved(each, document));
  }
  return undefined;
}

const resolved = (node: unknown, document: Document): unknown =>
  isAlias(node) ? node.resolve(document) : node;

const rangeOf = (node: unknown): NonNullable<Node['range']> =>
  (isNode(node) ? node.range : undefined) ?? [0, 0, 0];
