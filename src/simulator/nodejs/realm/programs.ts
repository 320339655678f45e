/** The simulated programs of this process, for code that they all share. */
import { currentProcess, type NodeProcess } from '../../process/node-process.ts';
import type { NodeJsHost } from '../host.ts';

export interface Program {
  /** Undefined for the clients' code. */
  readonly process: NodeProcess | undefined;
  readonly host: NodeJsHost;
  /** Compiles source text, with the program's globals in scope. */
  readonly evaluate: (source: string) => unknown;
  readonly globalObject: object;
}

const byProcess = new Map<NodeProcess | undefined, Program>();

export function addProgram(program: Program): void {
  for (const process of byProcess.keys()) if (process?.state === 'dead') byProcess.delete(process);
  byProcess.set(program.process, program);
}

export const forgetPrograms = (): void => byProcess.clear();

/** Outside of all nodes it is that of the clients, also while dsp's own code runs. */
export const programOf = (process = currentProcess()): Program | undefined =>
  byProcess.get(process);

export const nodePrograms = (): Program[] =>
  [...byProcess.values()].filter(({ process }) => process !== undefined);
