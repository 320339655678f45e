/** Marks a system's `connect` as served by a client program. */

export interface ClientProgram {
  /** What `clientProgram` was given, unchecked. */
  readonly command: unknown;
  /** The definition, for messages: `dsp.config.ts: systems.my-kv`. */
  readonly place: string;
  /** The folder of the configuration file. */
  readonly folder: string;
}

type Carried = Pick<ClientProgram, 'command'>;

/** Global, because a configuration may import another copy of the package than the running one. */
const commandKey = Symbol.for('dsp.clientProgram');

export const withProgram = <Connect extends object>(connect: Connect, command: unknown): Connect =>
  Object.assign(connect, { [commandKey]: { command } satisfies Carried });

/** Undefined for any other `connect`. */
export const programIn = (connect: unknown): Carried | undefined =>
  typeof connect === 'function'
    ? (Reflect.get(connect, commandKey) as Carried | undefined)
    : undefined;
