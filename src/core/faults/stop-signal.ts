/** The signals with which servers are asked to shut down. */

/** The signal numbers on Linux, which Compose files and Dockerfiles may use. */
const numbers = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGUSR1: 10,
  SIGUSR2: 12,
  SIGTERM: 15,
  SIGWINCH: 28,
  SIGKILL: 9,
} as const;

export type StopSignal = keyof typeof numbers;
export const stopSignals = Object.keys(numbers) as readonly StopSignal[];

export const isStopSignal = (value: unknown): value is StopSignal =>
  typeof value === 'string' && Object.hasOwn(numbers, value);

/** Parses `SIGINT`, `int` or `2`, as Docker does. Undefined for any other signal. */
export const stopSignalNamed = (word: string): StopSignal | undefined =>
  stopSignals.find((name) =>
    [name, name.slice(3), String(numbers[name])].includes(word.toUpperCase()),
  );
