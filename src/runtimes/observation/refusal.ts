/** Says why an observed script gives no configuration. */
import { basename } from 'node:path';
import { usageError } from '../../core/errors.ts';
import type { BlockedTarget } from '../../core/model/blocked-calls.ts';
import type { ObservedServer, ProgramRun } from '../../core/model/observed-start.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';

export interface ScriptOutcome {
  readonly command: readonly string[];
  readonly runs: readonly ProgramRun[];
  readonly servers: readonly ObservedServer[];
  readonly lastLines: readonly string[];
  readonly blocked: readonly BlockedTarget[];
  /** The names of the shell's variables that the script did not get. */
  readonly withheld: readonly string[];
}

/** Undefined if the script has started a cluster. */
export function refusalOf(outcome: ScriptOutcome): Error | undefined {
  const { command, runs, servers, lastLines } = outcome;
  const status = runs[0]?.status ?? 0;
  const refusal = (problem: string, hint?: string): Error =>
    usageError(`${commandLine(command)} ${problem}`, hint);
  if (runs.length === 0) return refusal('could not be started');
  const hasFailed = status !== 0 || servers.length === 0;
  const lacksDocker = hasFailed && lastLines.some((line) => missingDocker.test(line));
  if (lacksDocker || runs.some(isFailedDockerCall))
    return refusal(
      'needs Docker, whose containers dsp cannot observe',
      'for a Compose file, run dsp init --compose FILE',
    );
  if (!hasFailed) return undefined;
  const failure = typeof status === 'string' ? `was ended by ${status}` : `exited with ${status}`;
  return refusal(
    status === 0 ? 'left no server that listens at a TCP port' : `failed: it ${failure}`,
    hintFor(outcome),
  );
}

const missingDocker = /\b(docker(-compose)?|podman)\b.*(not found|no such file|not installed)/i;

const isFailedDockerCall = ({ program, words, status }: ProgramRun): boolean =>
  /^(docker|podman|nerdctl)(-compose)?$/.test(basename(program)) &&
  words.some((word) => ['run', 'up', 'start', 'create'].includes(word)) &&
  status !== 0;

function hintFor({ blocked, withheld, lastLines }: ScriptOutcome): string | undefined {
  const missed = withheld.find((name) => lastLines.some((line) => line.includes(name)));
  if (missed !== undefined)
    return `dsp withholds the shell's secrets; give it a value for tests: dsp init -- env ${missed}=test …`;
  if (blocked.length > 0)
    return 'it called the outside network, which is closed; download and build beforehand';
  return undefined;
}
