/** Loads the services of a `.proto` file, without `protoc` and its include paths. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import type * as Protobuf from 'protobufjs';
import { messageOf, usageError } from '../errors.ts';
import { readText } from '../text/decode-text.ts';

/** The library is loaded on demand, because most commands never need it. */
export const loadProtobuf = (): typeof Protobuf =>
  createRequire(import.meta.url)('protobufjs') as typeof Protobuf;

/** Field names stay as they are written. Throws a usage error for a file that cannot be parsed. */
export function servicesInProto(path: string): Protobuf.Service[] {
  const protobuf = loadProtobuf();
  const root = new protobuf.Root();
  const files = new Set([resolve(path)]);
  const servicesIn = (scope: Protobuf.ReflectionObject): Protobuf.Service[] => {
    if (scope instanceof protobuf.Service) return [scope];
    return scope instanceof protobuf.Namespace ? scope.nestedArray.flatMap(servicesIn) : [];
  };
  let services: Protobuf.Service[] | undefined;
  // The loop also visits the imports that it adds.
  for (const file of files) {
    try {
      const wellKnown = protobuf.common.get(file);
      if (wellKnown) {
        root.addJSON(wellKnown.nested!);
        continue;
      }
      const text = readText(file);
      const { imports = [] } = protobuf.parse(text, root, { keepCase: true });
      services ??= servicesIn(root);
      for (const name of imports) {
        // An import that the project lacks usually has only options, as `google/api` does.
        const found = protobuf.common.get(name) ? name : importedFile(name, dirname(file));
        if (found !== undefined) files.add(found);
      }
    } catch (cause) {
      throw usageError(`${file} cannot be read: ${messageOf(cause)}`, undefined, cause);
    }
  }
  return services ?? [];
}

/** Searches the folder and those above it. */
function importedFile(name: string, folder: string): string | undefined {
  if (existsSync(join(folder, name))) return join(folder, name);
  return folder === dirname(folder) ? undefined : importedFile(name, dirname(folder));
}

/** The type of a field that holds a message. */
export function messageTypeOf(field: Protobuf.Field): Protobuf.Type | undefined {
  field.resolve();
  const type = field.resolvedType;
  return type !== null && 'fields' in type && !field.map ? type : undefined;
}

/** Empty unless the field holds an enum. */
export function enumNamesOf(field: Protobuf.Field): string[] {
  field.resolve();
  const type = field.resolvedType;
  return type !== null && 'values' in type ? Object.keys(type.values) : [];
}
