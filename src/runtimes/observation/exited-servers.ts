/** Finds the servers that a script has started, and that no longer run. */
import {
  ancestorsOf,
  type ObservedServer,
  type ProgramRun,
  titleOf,
} from '../../core/model/observed-start.ts';

export interface ExitedServer {
  readonly run: ProgramRun;
  /** False for one that seems to have been stopped on purpose, as after a migration. */
  readonly isFailure: boolean;
}

const orderlyEnds = new Set<ProgramRun['status']>([0, 'SIGTERM', 'SIGINT']);

/**
 * A program is taken for a server if it asked for a port that nobody serves. One that failed before
 * that is recognised by its likeness to a server that runs.
 */
export function exitedServersOf(
  runs: readonly ProgramRun[],
  servers: readonly ObservedServer[],
): ExitedServer[] {
  const related = new Set(servers.flatMap(({ run, family }) => family.concat(ancestorsOf(run))));
  const served = new Set(servers.flatMap(({ ports }) => ports.map(({ port }) => port)));
  const shapes = new Set(servers.map(({ run }) => shapeOf(run)));
  return runs.flatMap((run) => {
    if (run.endedAt === undefined || related.has(run)) return [];
    if (servers.some((server) => hasReplaced(server, run))) return [];
    const isMember = shapes.has(shapeOf(run)) && (run.status !== 0 || run.wantedPorts.size > 0);
    if (!isMember && run.wantedPorts.isSubsetOf(served)) return [];
    return [{ run, isFailure: isMember || !orderlyEnds.has(run.status) }];
  });
}

/** What members have in common: the program, its script or subcommand, and the options' names. */
function shapeOf(run: ProgramRun): string {
  const words = run.words
    .slice(1)
    .map((word, index) => (index === 0 ? /^-[^=]*|^[a-z-]{2,}$/ : /^-[^=]*/).exec(word)?.[0]);
  return [run.program, titleOf(run), ...words].join('\0');
}

/** A script may restart a server, or try again until it starts. */
function hasReplaced({ run, ports }: ObservedServer, earlier: ProgramRun): boolean {
  if (run.startedAt < earlier.endedAt!) return false;
  const hasItsPorts = earlier.bound.some(({ port }) => ports.some((each) => each.port === port));
  const isRepeated = run.folder === earlier.folder && run.words.join() === earlier.words.join();
  const hasItsVariables = [...earlier.environment].every(
    ([name, value]) => run.environment.get(name) === value,
  );
  return hasItsPorts || (isRepeated && hasItsVariables);
}
