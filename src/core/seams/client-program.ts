/**
 * Attaches the command of a client program to a system's `connect` function. A client program is a
 * separate process that performs the clients' calls.
 */

export interface ClientProgram {
  /** The argument of `clientProgram`, not yet validated. */
  readonly command: unknown;
  /** The definition, for messages: `dsp.config.ts: systems.my-kv`. */
  readonly configPath: string;
  /** The folder of the configuration file. */
  readonly folder: string;
}

type AttachedProgram = Pick<ClientProgram, 'command'>;

/** Global, because a configuration may import another copy of the package than the running one. */
const commandKey = Symbol.for('dsp.clientProgram');

export const withProgram = <Connect extends object>(connect: Connect, command: unknown): Connect =>
  Object.assign(connect, { [commandKey]: { command } satisfies AttachedProgram });

/** Undefined for any other `connect`. */
export const programIn = (connect: unknown): AttachedProgram | undefined =>
  typeof connect === 'function'
    ? (Reflect.get(connect, commandKey) as AttachedProgram | undefined)
    : undefined;
