/** Says why an observed script gives no configuration. */
import { basename } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { isFolder } from '../../core/host/paths.ts';
import { type BlockedTarget, listTargets } from '../../core/model/blocked-calls.ts';
import type { ObservedScript, ProgramRun } from '../../core/model/observed-start.ts';
import type { ExitedServer } from './exited-servers.ts';

export interface ScriptOutcome extends ObservedScript {
  readonly exited: readonly ExitedServer[];
  readonly lastLines: readonly string[];
  readonly blocked: readonly BlockedTarget[];
  /** The names of the shell's variables that the script did not get. */
  readonly withheld: readonly string[];
}

/** Undefined if the script has started a cluster. `name` is its command, as it may be shown. */
export function refusalOf(outcome: ScriptOutcome, name: string): Error | undefined {
  const { runs, servers, exited, lastLines } = outcome;
  const refusal = (problem: string, hint?: string): Error => usageError(`${name} ${problem}`, hint);
  const [script] = runs;
  if (script === undefined) return refusal('could not be started');
  const hasFailed = (script.status ?? 0) !== 0;
  const lacksDocker =
    (hasFailed || servers.length === 0) && lastLines.some((line) => missingDocker.test(line));
  if (lacksDocker || runs.some(isFailedDockerCall))
    return refusal(
      'needs Docker, whose containers dsp cannot observe',
      'for a Compose file, run dsp init --compose FILE',
    );
  if (hasFailed) return refusal(`failed: it ${endOf(script)}`, hintFor(outcome));
  if (servers.length === 0)
    return refusal('left no server that listens at a TCP port', hintFor(outcome));
  const failed = exited.filter(({ isFailure }) => isFailure).length;
  if (failed === 0) return undefined;
  return refusal(
    `started ${failed + servers.length} servers, of which ${failed} exited`,
    hintFor(outcome) ?? 'a draft would lack them; fix their start, or take them out of the script',
  );
}

export const endOf = ({ status }: ProgramRun): string =>
  typeof status === 'string' ? `was ended by ${status}` : `exited with ${status ?? 0}`;

const missingDocker = /\b(docker(-compose)?|podman)\b.*(not found|no such file|not installed)/i;

const isFailedDockerCall = ({ program, words, status }: ProgramRun): boolean =>
  /^(docker|podman|nerdctl)(-compose)?$/.test(basename(program)) &&
  words.some((word) => ['run', 'up', 'start', 'create'].includes(word)) &&
  status !== 0;

function hintFor({ runs, blocked, withheld, lastLines }: ScriptOutcome): string | undefined {
  const missed = withheld.find((name) => lastLines.some((line) => line.includes(name)));
  if (missed !== undefined)
    return `dsp withholds secrets that no file of the project names; pass it on with dsp init -- env ${missed}="$${missed}" …`;
  // `mv` gets the same error, and copies the folder instead.
  const unmoved = runs
    .filter(({ status }) => status !== 0)
    .flatMap((run) => Array.from(run.unmoved))
    .find((path) => isFolder(path));
  if (unmoved !== undefined)
    return `without root, the sandbox cannot rename a folder that was there before; move ${unmoved} away, or let the script use mv`;
  const outside = blocked.filter(({ host }) => !/^(127\.|localhost$|::1$)/.test(host));
  if (outside.length > 0)
    return 'it called the outside network, which is closed; download and build beforehand';
  // A script may poll a port until its server listens.
  const opened = new Set(runs.flatMap(({ wantedPorts }) => [...wantedPorts]));
  const unserved = blocked.filter(({ port }) => port !== undefined && !opened.has(port));
  if (unserved.length > 0)
    return `nothing listened at ${listTargets(unserved)}; the script reaches only the servers that it starts`;
  return undefined;
}
