/** How a node has ended, as runtimes report it and histories store it: `exit code 3`, `SIGKILL`. */

const prefix = 'exit code ';

export const exitedWith = (code: number | 'unknown'): string => `${prefix}${code}`;

export const cleanExit = exitedWith(0);

/** Undefined for a signal, and NaN if the code is unknown. */
export const exitCodeOf = (status: string): number | undefined =>
  status.startsWith(prefix) ? Number(status.slice(prefix.length)) : undefined;
