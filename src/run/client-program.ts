/** Starts the processes of a system whose `connect` is a program, before its cluster. */
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { programIn } from '../clients/client-program.ts';
import { ClientPool } from '../clients/pool.ts';
import { connectThrough } from '../clients/session.ts';
import { environmentError, messageOf, usageError } from '../core/errors.ts';
import type { Plan } from '../core/plan.ts';
import type { Runtime } from '../core/seams/runtime.ts';
import type { System } from '../core/seams/system.ts';
import { shown } from '../core/shown.ts';
import { topologyOf } from '../core/topology.ts';
import { isCommand } from '../definitions/system-schema.ts';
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
  { definitions: { file, systems }, folder, say, signal }: Context,
): Promise<RunningProgram | undefined> {
  if (file === undefined || isBuiltIn(plan)) return undefined;
  const program = programIn(await connectIn(file, plan.system));
  if (program === undefined) return undefined;
  refuseUnfitPlan(plan, runtime);
  const { concurrency, operationTimeoutMs, readyTimeoutMs } = plan;
  await using resources = new AsyncDisposableStack();
  const pool = resources.use(
    new ClientPool({
      command: commandOf(program.command, plan, file),
      workingFolder: dirname(file),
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
    connect: connectThrough(pool, systems[plan.system]!.offers, operationTimeoutMs),
    failed: pool.failed,
    gate: clientGate(pool, concurrency),
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

/** The `connect` as the file has it. The file is loaded already, so its code does not run again. */
async function connectIn(file: string, system: string): Promise<unknown> {
  const loaded = (await import(pathToFileURL(file).href)) as {
    readonly default: { readonly systems?: Record<string, { readonly connect?: unknown }> };
  };
  return loaded.default.systems?.[system]?.connect;
}

function refuseUnfitPlan(plan: Plan, { isVirtual }: Pick<Runtime, 'isVirtual'>): void {
  if (isVirtual)
    throw usageError(
      `--runtime ${plan.runtime}: the client of ${plan.system} is a program, which cannot use the simulator's network and time`,
      '--runtime process or docker, or write connect in TypeScript',
    );
  if (plan.concurrency > concurrencyMax)
    throw usageError(
      `--concurrency is ${plan.concurrency}; each client of ${plan.system} is a process, and dsp runs at most ${concurrencyMax}`,
    );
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
