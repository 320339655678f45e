/** Drafts one member of a `localCluster` from an observed server. */
import { basename } from 'node:path';
import { isWithin } from '../../../../core/host/paths.ts';
import {
  ancestorsOf,
  type ObservedServer,
  type ObservedStart,
  type ProgramRun,
} from '../../../../core/model/observed-start.ts';
import type { Origins } from '../../../../redaction/drafts/origins.ts';
import { type Literal, quotedSource, RawCode } from '../../typescript.ts';
import { withoutComments } from '../comments.ts';
import { settingsIn } from '../port-settings.ts';
import { variablesOf } from './command-text.ts';
import type { ServerData } from './data-folders.ts';
import { type ObservedFiles, pathsOf, upwardsFrom } from './files.ts';
import { type ObservedPorts, portsWith } from './ports.ts';
import type { References } from './references.ts';
import type { SavedFiles } from './saved-files.ts';

export interface Observation {
  readonly start: ObservedStart;
  readonly files: ObservedFiles;
  readonly origins: Origins;
  readonly references: References;
  readonly saved: SavedFiles;
}

/** `go run` builds the server in a temporary folder, so that command has to be kept. */
export function runToRepeat({ run }: ObservedServer, { start, files }: Observation): ProgramRun {
  const isTemporary = ({ program }: ProgramRun): boolean =>
    files.isNew(program) && !isWithin(program, start.folder) && files.text(program) === '';
  const { parent } = run;
  const isShared = start.servers.some(
    (other) => other.run !== run && parent !== undefined && ancestorsOf(other.run).includes(parent),
  );
  return parent !== undefined && isTemporary(run) && !isShared ? parent : run;
}

/** Its arguments and variables, one on a line, and the files of settings that it has read. */
export function settingsOf(server: ObservedServer, { start, files, saved }: Observation): string {
  const ports = new RegExp(String.raw`\b(${portsWith(server, 'tcp').join('|')})\b`);
  const isOwn = (path: string): boolean =>
    files.isGenerated(path) ||
    server.run.words.some((word) => word.endsWith(basename(path))) ||
    (isWithin(path, start.folder) && ports.test(files.text(path)));
  const texts = saved
    .inputsOf(server.family)
    .filter(isOwn)
    .map((path) => withoutComments(files.text(path), [path]));
  const variables = Array.from(variablesOf(server.run, start), (pair) => pair.join('='));
  const options = settingsIn([...variables, ...server.run.words.slice(1)]);
  const flags = server.run.words.filter((word) => /^-[^=]*$/.test(word));
  return [...options.map(({ name, value }) => `${name}=${value}`), ...flags, ...texts].join('\n');
}

export interface MemberFacts {
  readonly name: string;
  readonly server: ObservedServer;
  readonly command: string;
  readonly ports: ObservedPorts;
  readonly data: ServerData;
  /** The members that listened before it was started, and whose ports it is given. */
  readonly earlier: readonly string[];
  readonly keepsData: boolean;
}

/** Without `initialData` if the data cannot be kept. */
export function memberEntry(facts: MemberFacts, observation: Observation): Map<string, Literal> {
  const { server, command, ports, data, earlier } = facts;
  const { saved, references } = observation;
  // With a final slash it is mounted, and so also found by the paths that configuration files have.
  const spelling = (folder: string): string => {
    const path = references.pathText(folder).replace(/\/?$/, '/');
    return command.split(/[\s'"=:,;]+/).includes(path) ? `${path}.` : path;
  };
  const folders = data.folders.map(spelling);
  const inputs = saved
    .inputsOf([runToRepeat(server, observation), ...server.family])
    .filter(
      (path) => path !== server.run.program || runToRepeat(server, observation) === server.run,
    );
  const files = saved.filesFor(inputs, data.folders);
  const archives = facts.keepsData ? archivesOf(facts, inputs, observation) : [];
  const fields: [string, Literal | undefined][] = [
    ['command', wrapped(command)],
    ['client', ports.client],
    ['peers', unlessEmpty(ports.peers)],
    ['udp', unlessEmpty(ports.udp)],
    ['data', folders.length === 1 ? folders[0] : unlessEmpty(folders)],
    ['files', files.size > 0 ? files : undefined],
    [
      'initialData',
      archives.length > 0 ? new Map(archives.map((path, at) => [folders[at]!, path])) : undefined,
    ],
    [/join/i.test(command) ? 'dependsOn' : 'startsAfter', unlessEmpty(earlier)],
  ];
  return new Map(fields.filter((field): field is [string, Literal] => field[1] !== undefined));
}

const commandWidth = 96;

/** A long line becomes a sum of strings, each of which begins with an option. */
function wrapped(command: string): Literal {
  const lines: string[] = [];
  for (const part of command.split(/(?<= )(?=["']?-)/))
    if (lines.length > 0 && lines.at(-1)!.length + part.length <= commandWidth)
      lines.push(lines.pop()! + part);
    else lines.push(part);
  return new RawCode(lines.map(quotedSource).join(' +\n      '));
}

const unlessEmpty = <T>(list: readonly T[]): readonly T[] | undefined =>
  list.length > 0 ? list : undefined;

/** One for each data folder, or none. The project's files and other servers' are left out. */
function archivesOf(
  { name, server, data }: MemberFacts,
  inputs: readonly string[],
  { start, files, saved }: Observation,
): string[] {
  const others = start.servers.filter((each) => each !== server).flatMap(({ family }) => family);
  const own = new Set([...data.written].flatMap(upwardsFrom));
  const foreign = new Set([...pathsOf(others, 'written')].flatMap(upwardsFrom));
  const isOwn = (path: string): boolean =>
    !data.folders.includes(path) &&
    !inputs.includes(path) &&
    // Outside of the sandbox, its number is that of another process.
    !path.endsWith('.pid') &&
    !files.stats(path)!.isSocket() &&
    (own.has(path) || (files.isNew(path) && !foreign.has(path)));
  const archives = data.folders.map((folder, index) =>
    saved.archive(data.folders.length === 1 ? name : `${name}-${index + 1}`, folder, isOwn),
  );
  return archives.every((path) => path !== undefined) ? archives : [];
}
