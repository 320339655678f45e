/** Errors of the operating system, as Node.js reports them. */
import { constants } from 'node:os';
import { getSystemErrorMap } from 'node:util';
import { present } from '../../core/data/present.ts';

export type ErrnoCode = keyof typeof constants.errno;

export interface SystemErrorFields {
  readonly address?: string | undefined;
  readonly port?: number | undefined;
  readonly path?: string | undefined;
  readonly dest?: string | undefined;
}

/** `connect ECONNREFUSED 10.0.0.1:80`, with the fields that programs look at. */
export function systemError(
  code: ErrnoCode,
  syscall: string,
  fields: SystemErrorFields = {},
): NodeJS.ErrnoException {
  const { address, port } = fields;
  const errno = -constants.errno[code];
  // Node.js adds a description only to errors of `listen` and `bind`.
  const described = isListenOrBind(syscall) ? `: ${getSystemErrorMap().get(errno)![1]}` : '';
  const endpoint =
    address === undefined ? '' : ` ${address}${port === undefined ? '' : `:${port}`}`;
  return Object.assign(
    withoutTrace(() => new Error(`${syscall} ${code}${described}${endpoint}`)),
    {
      errno,
      code,
      syscall,
      ...present(fields),
    },
  );
}

const isListenOrBind = (syscall: string): boolean => syscall === 'listen' || syscall === 'bind';

/**
 * Creates an error without a stack trace. Such errors come from outside the program, so a trace
 * would only cost time.
 */
export function withoutTrace<T>(create: () => T): T {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = create();
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

/** `ENOENT: no such file or directory, open 'a.json'`, with the paths as the program gave them. */
export function fileError(
  code: ErrnoCode,
  syscall: string,
  path?: string,
  dest?: string,
): NodeJS.ErrnoException {
  const errno = -constants.errno[code];
  const [, description] = getSystemErrorMap().get(errno)!;
  const paths = [path, dest].filter((each) => each !== undefined).map((each) => `'${each}'`);
  const pathList = paths.length === 0 ? '' : ` ${paths.join(' -> ')}`;
  return Object.assign(
    withoutTrace(() => new Error(`${code}: ${description}, ${syscall}${pathList}`)),
    {
      errno,
      code,
      syscall,
      ...(path !== undefined && { path }),
      ...(dest !== undefined && { dest }),
    },
  );
}

/** An error of Node.js about an argument or a state, such as `ERR_SOCKET_BAD_PORT`. */
export const codedError = (
  Kind: new (message: string) => Error,
  code: string,
  message: string,
): Error => Object.assign(new Kind(message), { code });

export const abortError = ({ reason }: AbortSignal): Error =>
  Object.assign(new Error('The operation was aborted', { cause: reason }), {
    name: 'AbortError',
    code: 'ABORT_ERR',
  });

export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw abortError(signal);
}
