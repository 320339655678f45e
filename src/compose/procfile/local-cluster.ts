/**
 * `localCluster()`: a role from the commands with which a cluster's authors start it on one
 * machine, where each member has its own ports and finds its peers at 127.0.0.1.
 */
import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { z } from 'zod';
import {
  checkDefinition,
  is,
  isNonEmptyString,
  optionalString,
} from '../../config/definitions/check-definition.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { present } from '../../core/data/present.ts';
import { usageError } from '../../core/errors.ts';
import { fillInMark } from '../../core/seams/client-bug.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { readComposeText } from '../project/document.ts';
import { parseEnvFile } from '../project/env-file.ts';
import { mapValues, unique, withLocation } from '../project/values.ts';
import {
  dataMounts,
  fileMounts,
  type LocalOptions,
  pathIn,
  pathOf,
  pathsSchema,
  privateFolderMounts,
  withAlias,
} from './local-files.ts';
import { fillingLines, secretVariables } from './local-secrets.ts';
import { memberScript, type Seed } from './member-script.ts';
import { parseProcfile } from './procfile.ts';

export interface LocalMember {
  /**
   * A line for the shell, in which `$DATA_FOLDER` is the node's disk [its line of the Procfile].
   */
  readonly command?: string;
  /** The port at which it serves clients. */
  readonly client: number;
  /** The other ports at which it listens [none]. */
  readonly peers?: readonly number[];
  /** The UDP ports at which it receives datagrams from other members [none]. */
  readonly udp?: readonly number[];
  /** Further ports that the client uses, by name, as `ports.others` of a role [none]. */
  readonly others?: Readonly<Record<string, number>>;
  /**
   * The path, or paths, of its data, for which it gets its disk instead. With `'.'` it starts on
   * that disk, and finds only the files that its command names [none].
   */
  readonly data?: string | readonly string[];
  /** The members that must be ready before its first start, such as the one it joins [none]. */
  readonly dependsOn?: readonly string[];
  /** Like `dependsOn`, but it waits only a few seconds: they may need it to become ready [none]. */
  readonly startsAfter?: readonly string[];
  /** Paths at which it finds a private copy of a file or folder of the project [none]. */
  readonly files?: Readonly<Record<string, string>>;
  /** For folders of `data`: a `.tar.gz` with the files that it has at its first start [none]. */
  readonly initialData?: Readonly<Record<string, string>>;
}

export interface LocalClusterOptions extends LocalOptions {
  /** The file with the commands, which run in its folder and with the `.env` beside it [none]. */
  readonly procfile?: string | URL;
  /** The commands exit, and leave their servers running in the background [false]. */
  readonly daemon?: boolean;
  /** Folders of the host, such as `/tmp`, in which what a member creates is private [none]. */
  readonly privateFolders?: readonly string[];
}

/**
 * A role whose nodes are started by one command line each: see docs/guides/roles.md. What
 * they write into the project goes to a private copy.
 */
export function localCluster(
  members: Readonly<Record<string, LocalMember>>,
  options: LocalClusterOptions = {},
): RoleDefinition {
  const names = Object.keys(members);
  if (names.length === 0) throw usageError('localCluster() needs a member');
  const procfile = options.procfile === undefined ? undefined : pathOf(options.procfile);
  const folder = procfile === undefined ? pathOf(options.folder ?? '.') : dirname(procfile);
  const lines = procfile === undefined ? new Map<string, string>() : readProcfile(procfile);
  const variables = procfile === undefined ? {} : variablesBeside(procfile);
  const scripts = mapValues(members, (member, name) => {
    checkDefinition(memberSchema, `localCluster(): ${name}`, 'member', member);
    const data = [member.data ?? []].flat();
    const seeds = seedsOf(name, member, folder);
    const { command, unnamed } = memberScript(commandOf(name, member, lines), data, folder, seeds);
    // A data folder may hide the project, and the archives in it.
    const archives = Object.values(member.initialData ?? {}).map((path) => [path, path]);
    const files = { ...Object.fromEntries(archives), ...member.files };
    const mounts = [
      ...dataMounts(unnamed, folder),
      ...privateFolderMounts(options.privateFolders ?? [], folder),
      ...fileMounts(`localCluster(): ${name}`, files, folder),
    ];
    const script = fillingLines(member.files ?? {}, folder) + command[2]!;
    return {
      command: command.with(2, script),
      mounts: withAlias(mounts, folder, options.folderAlias),
    };
  });
  const otherNames = (name: string): string =>
    Object.keys(members[name]!.others ?? {})
      .toSorted()
      .join();
  const odd = names.find((name) => otherNames(name) !== otherNames(names[0]!));
  if (odd !== undefined)
    throw usageError(`localCluster(): ${names[0]} and ${odd} must have the same names in others`);
  // Followers often forward requests to the leader's client port.
  const settings = mapValues(
    members,
    ({ client, peers = [], udp, others, dependsOn, startsAfter }) => ({
      ...present({ dependsOn, startsAfter }),
      ports: {
        client,
        peers: unique([...peers, client, ...Object.values(others ?? {})]),
        ...present({ udp, others }),
      },
    }),
  );
  return {
    count: names,
    ports: settings[names[0]!]!.ports,
    members: settings,
    workingFolder: folder,
    ...present({ daemon: options.daemon }),
    command: ({ id }) => scripts[id]!.command,
    environment: ({ id, dataFolder }) => ({
      ...variables,
      ...(lines.has(id) && { PORT: String(procfilePort(id, lines)) }),
      ...options.environment,
      ...secretVariables(options.secrets ?? {}, folder),
      DATA_FOLDER: dataFolder,
      PROJECT_FOLDER: folder,
    }),
    mounts: (id) => scripts[id]!.mounts,
  };
}

/** The `$PORT` that foreman and goreman give to a line. */
export const procfilePort = (name: string, lines: ReadonlyMap<string, string>): number =>
  5000 + 100 * [...lines.keys()].indexOf(name);

export const readProcfile = (path: string): Map<string, string> =>
  withLocation(relative('.', path), () => parseProcfile(readComposeText(path)));

/** The variables of the `.env` in a Procfile's folder. */
export function variablesBeside(procfile: string): Record<string, string> {
  const path = join(dirname(procfile), '.env');
  if (!existsSync(path)) return {};
  const shell = { get: (name: string): string | undefined => process.env[name] };
  return Object.fromEntries(
    withLocation(relative('.', path), () => parseEnvFile(readComposeText(path), shell)),
  );
}

const memberSchema = z.strictObject({
  command: optionalString('a command line'),
  client: is('a port number', Number.isInteger),
  peers: is('a list of port numbers', Array.isArray).optional(),
  udp: is('a list of port numbers', Array.isArray).optional(),
  others: z.record(z.string(), is('a port number', Number.isInteger)).optional(),
  dependsOn: is('a list of members', Array.isArray).optional(),
  startsAfter: is('a list of members', Array.isArray).optional(),
  files: pathsSchema,
  initialData: pathsSchema,
  data: is('a path, or a list of them', (value) =>
    [value].flat().every(isNonEmptyString),
  ).optional(),
});

function commandOf(name: string, member: LocalMember, lines: ReadonlyMap<string, string>): string {
  const command = member.command ?? lines.get(name);
  if (command === undefined)
    throw usageError(
      `localCluster(): ${name} has neither a command nor a line in the Procfile`,
      lines.size === 0 ? undefined : nearestHint(name, [...lines.keys()]),
    );
  if (command.includes(fillInMark))
    throw usageError(
      `the configuration is not finished: the command of ${name} still has ${fillInMark}`,
      'write the line with which you start that member by hand',
    );
  return command;
}

function seedsOf(name: string, { data, initialData = {} }: LocalMember, folder: string): Seed[] {
  return Object.entries(initialData).map(([path, archive]) => {
    if (![data].flat().includes(path))
      throw usageError(`localCluster(): ${name}.initialData has ${path}, which is not in its data`);
    return { path, archive: pathIn(folder, archive) };
  });
}
