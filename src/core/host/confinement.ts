/** The guards that keep a user's program from the user's own data, and the programs without any. */

export type Variables = Readonly<Record<string, string | undefined>>;

export interface Invocation {
  readonly command: readonly string[];
  /** All of its variables: nothing else is inherited. */
  readonly environment: Variables;
  readonly workingFolder?: string | undefined;
}

export interface Confinement {
  /**
   * A command prefix that enters a closed network; empty in the host's. It precedes `mounts`,
   * because a process that has joined a nested user namespace may no longer enter one.
   */
  readonly network: readonly string[];
  /** A command prefix that hides this host's database sockets, and mounts the program's files. */
  readonly mounts: readonly string[];
  /**
   * Throws if the program is configured with a foreign database that it could reach. Programs that
   * start as a set are `checked-together`, so that none runs if a later one would be refused.
   */
  readonly variables: ((invocation: Invocation) => void) | 'checked-together' | 'unchecked';
}

const none: Confinement = { network: [], mounts: [], variables: 'unchecked' };

/** Every kind of program that has no guards, with the reason. */
export const unconfined = {
  /** dsp's own code, which connects only to the addresses that dsp gives it. */
  demoNode: none,
  /** It talks on stdin and stdout, and its system has no database to be confused with another. */
  maelstromNode: none,
  /** It is written for dsp and receives its addresses, which may be those of a running cluster. */
  clientProgram: none,
  /** Its purpose is to reach other machines, as with `ssh` or `kubectl`. */
  faultCommand: none,
  /** Docker's daemon runs the steps, which download their dependencies. */
  imageBuild: none,
  /** An installed program of a database, with dsp's arguments and no connection variables. */
  databaseTool: none,
  /** The simulator replaces its network calls. */
  simulatedDatabase: none,
} as const satisfies Record<string, Confinement>;
