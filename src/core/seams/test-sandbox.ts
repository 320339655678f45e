/** What the test command of `dsp explore` and `dsp record` runs in. */
import type { Confinement } from '../host/confinement.ts';
import type { ProgramSupervisor } from '../host/user-program.ts';

export interface TestSandbox {
  readonly confinement: Confinement;
  readonly supervisor: ProgramSupervisor;
  /** Ends the command's process group and its daemons. */
  end(group: number): Promise<void>;
  /** Warns of the calls that were blocked, if any, and returns that warning. */
  reportBlocked(): Promise<string | undefined>;
}

/** The command's name in the supervisor's record and in warnings. */
export const testCommandName = 'the test command';
