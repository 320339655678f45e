/** Starts the processes of a system whose `connect` is a program, before its cluster. */
import { once } from 'node:events';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { programIn } from '../clients/client-program.ts';
import { ClientPool } from '../clients/pool.ts';
import { connectThrough } from '../clients/session.ts';
import { type DspError, environmentError, messageOf, usageError } from '../core/errors.ts';
import type { Plan } from '../core/plan.ts';
import type { Cluster, Runtime } from '../core/seams/runtime.ts';
import type { System } from '../core/seams/system.ts';
import { shown } from '../core/shown.ts';
import { clientNodes, topologyOf } from '../core/topology.ts';
import { isCommand } from '../definitions/check-definition.ts';
import { refuseMissingProgram } from '../runtimes/process/find-program.ts';
import { runFiles } from '../store/run-folder.ts';
import { type ClientGate, clientGate } from './client-gate.ts';
import { type Definitions, isBuiltIn } from './definitions.ts';

export interface RunningProgram extends AsyncDisposable {
  /** Replaces that of the system. */
  readonly connect: System['connect'];
  /** Aborts with the first mistake of the program, which ends the run. */
  readonly failed: AbortSignal;
  readonly gate: ClientGate;
  /**
   * Lets every process open and close one session, outside any operation: a JVM loads its driver
   * only then, which may take longer than an operation's timeout. Errors are left to the trials.
   */
  loadDrivers(cluster: Cluster, signal: AbortSignal): Promise<void>;
}

interface Context {
  readonly definitions: Definitions;
  /** The run's. */
  readonly folder: string;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/** Each session is a process. */
const concurrencyMax = 250;

/** Undefined for a system with any other `connect`. */
export async function startClientProgram(
  plan: Plan,
  runtime: Pick<Runtime, 'isVirtual'>,
  { definitions, folder, say, signal }: Context,
): Promise<RunningProgram | undefined> {
  const program = await programOf(plan, definitions);
  if (program === undefined) return undefined;
  if (runtime.isVirtual) throw notSimulated(plan);
  const { system, concurrency, operationTimeoutMs, readyTimeoutMs } = plan;
  if (concurrency > concurrencyMax)
    throw usageError(
      `--concurrency is ${concurrency}; each client of ${system} is a process, and dsp runs at most ${concurrencyMax}`,
    );
  await using resources = new AsyncDisposableStack();
  const pool = resources.use(
    new ClientPool({
      command: commandOf(program.command, plan, program.file),
      workingFolder: dirname(program.file),
      folder: join(folder, runFiles.clients),
      nodes: topologyOf(plan).nodes,
      // A duplicate is sent on a second session.
      sessions: concurrency * (plan.nemeses.includes('duplicate-request') ? 2 : 1),
      operationTimeoutMs,
      readyTimeoutMs,
      say,
    }),
  );
  await pool.start(signal);
  say(`${pool.idleCount} client processes are ready`);
  const kept = resources.move();
  return {
    connect: connectThrough(pool, definitions.systems[system]!.offers, operationTimeoutMs),
    failed: pool.failed,
    gate: clientGate(pool, concurrency),
    loadDrivers: (cluster, until) => loadDrivers(pool, plan, cluster, until),
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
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

/** The error for a simulated run of a system whose `connect` is a program. */
export const simulationRefusal = async (
  plan: Plan,
  definitions: Definitions,
): Promise<DspError | undefined> => (await programOf(plan, definitions)) && notSimulated(plan);

const notSimulated = ({ system }: Plan): DspError =>
  usageError(
    `--runtime sim: the client of ${system} is a program, which cannot use the simulator's network and time`,
    '--runtime process or docker, or write connect in TypeScript',
  );

/** The file is loaded already, so its code does not run again. */
async function programOf(plan: Plan, { file }: Definitions) {
  if (file === undefined || isBuiltIn(plan)) return undefined;
  const loaded = (await import(pathToFileURL(file).href)) as {
    readonly default: { readonly systems?: Record<string, { readonly connect?: unknown }> };
  };
  const program = programIn(loaded.default.systems?.[plan.system]?.connect);
  return program && { ...program, file };
}

function commandOf(given: unknown, { system, options }: Plan, file: string): readonly string[] {
  const place = `${basename(file)}: systems.${system}.connect`;
  let command: unknown;
  try {
    command = typeof given === 'function' ? Reflect.apply(given, undefined, [{ options }]) : given;
  } catch (cause) {
    throw usageError(`${place}: the command threw "${messageOf(cause)}"`, undefined, cause);
  }
  if (!isCommand(command))
    throw usageError(
      `${place}: the command is ${shown(command)}: expected a list of strings (program and arguments)`,
      "clientProgram(['python3', 'client.py'])",
    );
  try {
    refuseMissingProgram(command[0]!, undefined, dirname(file));
  } catch (cause) {
    throw environmentError(
      `the client ${messageOf(cause)}`,
      `expected a program on PATH, or the path of an executable file from ${dirname(file)}, such as ./client`,
      cause,
    );
  }
  return command;
}
