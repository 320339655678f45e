/** The guards that keep a user's program from the user's own data. */
import type { ProgramKind } from './program-kinds.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

export interface Invocation {
  readonly command: readonly string[];
  /** All of its variables: nothing else is inherited. */
  readonly environment: Variables;
  readonly workingFolder?: string | undefined;
}

export interface Confinement {
  readonly kind: ProgramKind;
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

/** For a program in the host's network, with the host's files. Its kind may still limit signals. */
export const unguarded = (kind: ProgramKind): Confinement => ({
  kind,
  network: [],
  mounts: [],
  variables: 'unchecked',
});
