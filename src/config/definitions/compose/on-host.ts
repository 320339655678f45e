/**
 * Runs a service that is built here without its image: the Dockerfile's command, in the build
 * context, with the programs and packages that are installed on this host.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, delimiter, join, posix } from 'node:path';
import type { Stage } from '../../compose/dockerfile.ts';
import type { Service } from '../../compose/service.ts';
import { plainWords } from '../../../core/text/shell-words.ts';
import { traitsOf } from '../../../core/model/runtime-traits.ts';
import { mapValues } from '../../compose/values.ts';
import { fields } from '../../../core/data/fields.ts';
import { isWithin } from '../../../core/host/paths.ts';
import type { RoleNode } from '../../../core/seams/role.ts';
import type { RoleDefinition } from '../define-role.ts';
import type { Storage } from './storage.ts';

/** Undefined if neither the service nor its Dockerfile has a command. */
export function builtOnHost(
  service: Service,
  stage: Stage,
  storage: Storage,
): RoleDefinition | undefined {
  const { context } = service.build!;
  // As in Docker, a new entrypoint discards the image's command.
  const written = [
    ...(service.entrypoint ?? stage.entrypoint ?? []),
    ...(service.command ?? (service.entrypoint ? [] : (stage.command ?? []))),
  ];
  if (written.length === 0) return undefined;
  const inContext = (path: string): string | undefined => {
    if (stage.workingFolder === '/' && path.lastIndexOf('/') === 0 && !path.includes('.'))
      return undefined;
    const mapped = join(context, posix.relative(stage.workingFolder, path));
    return isWithin(path, stage.workingFolder) && existsSync(mapped) ? mapped : undefined;
  };
  const workingFolder = inContext(service.workingFolder ?? stage.workingFolder) ?? context;
  const translate = (text: string, node: RoleNode): string =>
    text.replaceAll(
      absolutePath,
      (path) => hostPathOf(path, storage, node) ?? inContext(path) ?? path,
    );
  const { PATH, HOME: _, ...environment } = { ...stage.environment, ...service.environment };
  const searched = (PATH ?? '').split(':').flatMap((folder) => (folder && inContext(folder)) || []);
  return {
    workingFolder,
    command: (node) =>
      unwrap(written, traitsOf(node.runtime).isVirtual ? workingFolder : undefined).map((word) =>
        translate(word, node),
      ),
    environment: (node) => ({
      ...mapValues(environment, (value) => translate(value, node)),
      ...(searched.length > 0 && { PATH: [...searched, process.env['PATH']].join(delimiter) }),
    }),
  };
}

/** At the start of a word or value, or after `file:` or `sqlite://`, but not the path of a URL. */
export const absolutePath = /(?<=^|[\s='"]|(?:file|sqlite):(?:\/\/)?)\/(?!\/)[^\s'":,;?]+/g;

/** A writable mount keeps its path, at which the node finds a copy. */
function hostPathOf(path: string, storage: Storage, node: RoleNode): string | undefined {
  const { dataFolder, files, readOnly } = storage;
  const [target, source] =
    Object.entries(files).findLast(([each]) => isWithin(path, each) && readOnly.includes(each)) ??
    [];
  if (target !== undefined) return source! + path.slice(target.length);
  if (dataFolder !== undefined && isWithin(path, dataFolder))
    return node.dataFolder + path.slice(dataFolder.length);
  return undefined;
}

/**
 * Removes an init process, which this host may not have, and a shell that only starts a program.
 * The simulator runs nothing but `node`, so there the script of `npm start` is looked up too.
 */
function unwrap(command: readonly string[], scriptsIn: string | undefined): readonly string[] {
  const [program = '', ...rest] = command;
  const name = basename(program);
  if (['tini', 'dumb-init'].includes(name)) {
    const start = rest.findIndex((word) => !word.startsWith('-'));
    return start < 0 ? command : unwrap(rest.slice(start), scriptsIn);
  }
  const isShell = /^(ba)?sh$/.test(name) && rest[0] === '-c' && rest.length === 2;
  const words = isShell ? plainWords(rest[1]!) : undefined;
  if (words !== undefined) return unwrap(words, scriptsIn);
  const script = /^(?:npm|yarn|pnpm) (?:run )?([\w:-]+)$/.exec(command.join(' '))?.[1];
  if (script === undefined || scriptsIn === undefined) return command;
  return plainWords(scriptIn(scriptsIn, script)) ?? command;
}

function scriptIn(folder: string, name: string): string {
  try {
    const manifest: unknown = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const script = fields(fields(manifest)['scripts'])[name];
    return typeof script === 'string' ? script : '';
  } catch {
    // The command stays as it is, and the simulator says that it cannot run it.
    return '';
  }
}
