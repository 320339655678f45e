/**
 * Checks that a simulated run is deterministic: repeated from its plan, it must give the history
 * and traces in its folder, byte for byte. Otherwise the earliest difference shows where to look.
 * The likely cause is a call that bypasses Env, the interface through which dsp's own programs get
 * time, randomness and I/O, so such calls are reported too.
 */
import type { Plan } from '../../core/model/plan.ts';
import { watchForEnvBypass, type EnvBypass } from '../../simulator/process/env-bypass.ts';
import type { Definitions } from '../plan/definitions.ts';
import { compareRuns, linesInFolder, linesOf, type Difference } from './same-run.ts';
import { simulate } from '../simulate.ts';

/** Repeats the run. Returns a sentence for each problem, none for a deterministic run. */
export async function differences(
  folder: string,
  plan: Plan,
  definitions: Definitions,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const bypasses = new Map<string, EnvBypass>();
  using _bypassWatch = watchForEnvBypass((each) =>
    bypasses.set(`${each.call} ${each.place}`, each),
  );
  const replayed = await simulate(plan, definitions, { signal });
  const comparison = compareRuns(linesInFolder(folder), linesOf(replayed));
  return [
    ...(comparison.same ? [] : [describeDifference(comparison.difference)]),
    ...[...bypasses.values()].map(({ call, place }) => `${place} calls ${call}, bypassing Env`),
  ];
}

const describeDifference = ({ file, line, recorded, replayed }: Difference): string =>
  `${file}:${line} was ${truncated(recorded)} and is ${truncated(replayed)} the second time`;

const lineLengthMax = 160;

const truncated = (line: string | undefined): string =>
  line === undefined
    ? 'nothing'
    : line.length > lineLengthMax
      ? `${line.slice(0, lineLengthMax)}…`
      : line;
