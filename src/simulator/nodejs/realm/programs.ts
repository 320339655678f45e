/** The registry of simulated programs, with which shared code finds the one that is running. */
import { currentProcess, type NodeProcess } from '../../process/node-process.ts';
import type { NodeJsHost } from '../host.ts';

export interface RealmProgram {
  /** Undefined for the clients' code. */
  readonly process: NodeProcess | undefined;
  readonly host: NodeJsHost;
  /** Compiles source text, with the program's globals in scope. */
  readonly evaluate: (source: string) => unknown;
  readonly globalObject: object;
}

const byProcess = new Map<NodeProcess | undefined, RealmProgram>();

export function addProgram(program: RealmProgram): void {
  for (const process of byProcess.keys()) if (process?.state === 'dead') byProcess.delete(process);
  byProcess.set(program.process, program);
}

export const forgetPrograms = (): void => byProcess.clear();

/**
 * The program of a node's process. Outside of all nodes it is the clients' program, even while
 * dsp's own code runs.
 */
export const realmProgramOf = (process = currentProcess()): RealmProgram | undefined =>
  byProcess.get(process);

export const nodePrograms = (): RealmProgram[] =>
  [...byProcess.values()].filter(({ process }) => process !== undefined);
