/**
 * Starts the processes of a client program, before the cluster starts. A client program is a
 * system's client that the user has written in any language.
 */
import { once } from 'node:events';
import { join } from 'node:path';
import { ClientPool } from '../client-programs/pool.ts';
import { connectThrough } from '../client-programs/session.ts';
import { environmentError, messageOf, usageError } from '../../core/errors.ts';
import { commandLoadOf } from '../../core/model/command-load.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { ClientProgram } from '../../core/seams/client-program.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { shown } from '../../core/text/shown.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import { modeNameOf, modeTraitsOf } from '../../core/model/mode-traits.ts';
import { isCommand } from '../../config/definitions/check-definition.ts';
import { refuseMissingProgram } from '../../runtimes/process/find-program.ts';
import { runFiles } from '../../store/run-folder.ts';
import { type ClientAdmission, clientAdmission } from './client-admission.ts';
import type { Definitions } from '../plan/definitions.ts';

export interface RunningProgram extends AsyncDisposable {
  /** Replaces the system's `connect`. */
  readonly connect: System['connect'];
  /** Aborts on the program's first protocol error or crash, which ends the run. */
  readonly failed: AbortSignal;
  readonly admission: ClientAdmission;
  /**
   * Lets every process open and close one session, outside any operation: a JVM loads its driver
   * only then, which may take longer than an operation's timeout. Errors are ignored, because the
   * first operations will report them.
   */
  loadDrivers(cluster: Cluster, signal: AbortSignal): Promise<void>;
}

interface Context {
  readonly definitions: Definitions;
  /** The run's folder. */
  readonly folder: string;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
  readonly sharesHost?: boolean;
  readonly warn?: (line: string) => void;
}

/** The number of clients is limited, because each may need a process. */
const concurrencyMax = 250;

/** Undefined for a system with any other `connect`, and where a command is the load. */
export async function startClientProgram(
  plan: Plan,
  { definitions, folder, log, signal, sharesHost, warn }: Context,
): Promise<RunningProgram | undefined> {
  const program = definitions.systems[plan.system]?.clientProgram;
  if (program === undefined || (modeNameOf(plan) === 'sweep' && commandLoadOf(plan)))
    return undefined;
  const { system, concurrency, operationTimeoutMs, readyTimeoutMs } = plan;
  if (concurrency > concurrencyMax)
    throw usageError(
      `--concurrency is ${concurrency}; each client of ${system} may need a process, and dsp runs at most ${concurrencyMax}`,
    );
  await using resources = new AsyncDisposableStack();
  const pool = resources.use(
    new ClientPool({
      command: commandOf(program, plan),
      workingFolder: program.folder,
      folder: join(folder, runFiles.clients),
      nodes: topologyOf(plan).nodes,
      // A fault that duplicates requests sends the copy on a second session.
      sessions: concurrency * (modeTraitsOf(plan).mayDuplicateRequests ? 2 : 1),
      operationTimeoutMs,
      readyTimeoutMs,
      // A client of a running cluster may need the host's sockets, such as an ssh agent's.
      sharesHost: sharesHost && !plan.roles?.some(({ external }) => external),
      log,
      warn,
    }),
  );
  await pool.start(signal);
  const count = pool.processCount;
  log(count === 1 ? 'the shared client process is ready' : `${count} client processes are ready`);
  const owned = resources.move();
  return {
    connect: connectThrough(pool, definitions.systems[system]!.offers, operationTimeoutMs),
    failed: pool.failed,
    admission: clientAdmission(pool, concurrency),
    loadDrivers: (cluster, until) => loadDrivers(pool, plan, cluster, until),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

async function loadDrivers(
  pool: ClientPool,
  { seed, options, operationTimeoutMs, readyTimeoutMs }: Plan,
  { topology, clientAddresses: nodes = {} }: Cluster,
  signal: AbortSignal,
): Promise<void> {
  if (signal.aborted) return;
  const connect = connectThrough(pool, [], operationTimeoutMs, readyTimeoutMs);
  const ids = clientNodes(topology);
  const loads = Array.from({ length: pool.idleCount }, async (_, n) => {
    const node = ids[n % ids.length]!;
    const session = await connect(nodes[node]!, {
      client: `${seed}/load-${n}`,
      node,
      nodes,
      options,
    });
    session.close?.();
  });
  await Promise.race([Promise.allSettled(loads), once(signal, 'abort')]);
}

/** The program and its arguments. Throws if they are invalid, or if the program does not exist. */
function commandOf(program: ClientProgram, { options }: Plan): readonly string[] {
  const { command: configured, folder } = program;
  const configPath = `${program.configPath}.connect`;
  let command: unknown;
  try {
    command =
      typeof configured === 'function'
        ? Reflect.apply(configured, undefined, [{ options }])
        : configured;
  } catch (cause) {
    throw usageError(`${configPath}: the command threw "${messageOf(cause)}"`, undefined, cause);
  }
  if (!isCommand(command))
    throw usageError(
      `${configPath}: the command is ${shown(command)}: expected a list of strings (program and arguments)`,
      "clientProgram(['python3', 'client.py'])",
    );
  try {
    refuseMissingProgram(command[0]!, undefined, folder);
  } catch (cause) {
    throw environmentError(
      `the client ${messageOf(cause)}`,
      `expected a program on PATH, or the path of an executable file from ${folder}, such as ./client`,
      cause,
    );
  }
  return command;
}
