/** Finds the commands with which a script has set its running servers up. */
import { basename } from 'node:path';
import {
  ancestorsOf,
  familyOf,
  hasCalled,
  type ObservedStart,
  type ProgramRun,
  sleepSecondsOf,
  titleOf,
} from '../../../../core/model/observed-start.ts';
import type { ServerData } from './data-folders.ts';
import { isCache, type ObservedFiles, pathsOf } from './files.ts';

export interface SetUp {
  /** Those that succeeded, in order, with the sleeps between them. */
  readonly commands: readonly ProgramRun[];
  /** Those that never ended. */
  readonly unfinished: readonly ProgramRun[];
  /** Why running the commands again would not have the same effect, if so. */
  readonly obstacle: string | undefined;
}

const inputLengthMax = 2000;
const commandsMax = 50;

/**
 * A command is the outermost program that has called a server and started none. So a second script
 * stays one command, and still computes its own arguments.
 */
export function setUpOf(
  start: ObservedStart,
  data: readonly ServerData[],
  files: ObservedFiles,
): SetUp {
  const { runs, servers, unfinished } = start;
  const members = new Set(servers.flatMap(({ family }) => family));
  const launchers = new Set(servers.flatMap(({ run }) => ancestorsOf(run)));
  const isCaller = (run: ProgramRun): boolean => servers.some((server) => hasCalled(run, server));
  const outermostOf = (run: ProgramRun): ProgramRun =>
    ancestorsOf(run).findLast((each) => !launchers.has(each)) ?? run;
  const others = runs.filter((run) => !members.has(run) && !launchers.has(run));
  const callers = new Set(others.filter(isCaller).map(outermostOf));
  const succeeded = others.filter(
    (run) => callers.has(run) && run.status === 0 && !unfinished.has(run),
  );
  const isBetween = (run: ProgramRun): boolean =>
    run.startedAt > (succeeded[0]?.startedAt ?? 0) &&
    run.startedAt < (succeeded.at(-1)?.startedAt ?? 0);
  const isPause = (run: ProgramRun): boolean =>
    sleepSecondsOf(run) !== undefined &&
    run.status === 0 &&
    outermostOf(run) === run &&
    isBetween(run);
  // A shell can only open a connection to see whether a port is open.
  const active = [...launchers].find(
    (run) => isCaller(run) && !/\/(ba|z|k)?sh$|\.sh$/.test(run.program),
  );
  return {
    commands: others.filter((run) => succeeded.includes(run) || isPause(run)),
    unfinished: [...callers].filter((run) => unfinished.has(run)),
    obstacle: active
      ? `${titleOf(active)} itself called the servers`
      : obstacleIn(succeeded, start, data, files),
  };
}

function obstacleIn(
  commands: readonly ProgramRun[],
  start: ObservedStart,
  data: readonly ServerData[],
  files: ObservedFiles,
): string | undefined {
  const changed = data.find(({ changedInput }) => changedInput !== undefined)?.changedInput;
  if (changed !== undefined) return `a server changed ${basename(changed)}, which it was given`;
  if (new Set(commands.map(({ words }) => words.join())).size > commandsMax)
    return `the set-up has more than ${commandsMax} commands`;
  const members = start.servers.flatMap(({ family }) => family);
  const ofServers = pathsOf(members, 'written');
  const lastStart = Math.max(...start.servers.map(({ run }) => run.startedAt));
  for (const command of commands) {
    const family = familyOf(command, start.runs);
    const used = [
      ...pathsOf(family, 'read'),
      ...family.flatMap(({ connected }) => connected.keys().toArray()),
    ];
    const file = used.find((path) => typeof path === 'string' && ofServers.has(path));
    const name = titleOf(command);
    if (file !== undefined)
      return `${name} used ${basename(String(file))}, which a server had made`;
    if (hasGeneratedId(command, start, files))
      return `${name} got an id that differs at each start`;
    if (command.input.length > inputLengthMax) return `${name} got a long input`;
    // A server that was started in the background may begin a moment after the next command.
    const lastCall = Math.max(...family.flatMap(({ connected }) => connected.values().toArray()));
    if (lastCall < lastStart && !isProbe(command))
      return `${name} ran before the last server started`;
  }
  return undefined;
}

/** An id that the script, its files or the servers' arguments have is the same in every run. */
function hasGeneratedId(command: ProgramRun, start: ObservedStart, files: ObservedFiles): boolean {
  const ids =
    [...command.words, command.input]
      .join(' ')
      .match(/(?=[\w-]*\d)[\da-f][\da-f-]{15,}|(?=\w*\d\w*\d)[A-Za-z\d]{20,}/g) ?? [];
  if (ids.length === 0) return false;
  const sources = [...ancestorsOf(command), ...start.servers.map(({ run }) => run)];
  const ofServers = pathsOf(
    start.servers.flatMap(({ family }) => family),
    'written',
  );
  const known = [
    start.folder,
    ...sources.flatMap(({ words }) => words),
    ...[...pathsOf(sources, 'read').difference(ofServers)].map((path) => files.text(path)),
  ];
  return ids.some(
    (id) => !known.some((text) => text.includes(id)) && mayBeFromServer(id, command, start),
  );
}

/** Of a longer output, the trace may have only the end. */
const outputLengthMax = 2 ** 12;

/**
 * What the script has computed by itself, such as an encoded password, still works when it is
 * repeated. It can learn a server's id only from a response, a file or the server's output.
 */
function mayBeFromServer(
  id: string,
  command: ProgramRun,
  { runs, servers }: ObservedStart,
): boolean {
  const members = servers.flatMap(({ family }) => family);
  if (members.some(({ output }) => output.includes(id))) return true;
  const hasId = ({ output }: ProgramRun): boolean =>
    output.length > outputLengthMax ||
    (output.match(/[\w+/-]{12,}/g) ?? []).some((word) => /\d/.test(word));
  const gotResponse = (run: ProgramRun): boolean =>
    servers.some((server) => hasCalled(run, server)) && hasId(run);
  const readGenerated = (run: ProgramRun): boolean =>
    runs.some(
      (other) =>
        other !== run && [...other.written.intersection(run.read)].some((path) => !isCache(path)),
    );
  return runs
    .filter((run) => run.startedAt < command.startedAt && !members.includes(run))
    .some((run) => gotResponse(run) || readGenerated(run));
}

/** If this is wrong, the draft keeps the servers' data instead, which is always safe. */
const isProbe = ({ program, words }: ProgramRun): boolean =>
  /^(nc|ncat|netcat|pg_isready|wait-for-it(\.sh)?)$/.test(basename(program)) ||
  words.some((word) => /(^|\/)(ping|health\w*|status|ready\w*|version)$/i.test(word));
