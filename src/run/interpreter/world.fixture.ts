/** The environment of the interpreter's tests: scripted clients in memory and a virtual clock. */
import type { Entry } from '../../core/history/entry.ts';
import { type Client, type Completion, fail, info } from '../../core/seams/client.ts';
import type { OperationSpec } from '../../core/seams/generator.ts';
import { type Clock, nsPerMs, sleep } from '../../core/time.ts';
import { type InterpreterOptions, openInterpreter } from './interpreter.ts';
import { VirtualClock } from './virtual-clock.fixture.ts';

/** An error that means that an operation definitely did not happen. */
export class Refused extends Error {}

export interface Call {
  readonly operation: OperationSpec;
  readonly signal: AbortSignal;
  /** The number of earlier calls. */
  readonly n: number;
  /** The process that the client was opened for. */
  readonly process: number;
}

export interface OpenedClient {
  readonly process: number;
  readonly thread: number;
  readonly calls: OperationSpec[];
  closed: boolean;
}

export interface WorldOptions extends Partial<InterpreterOptions> {
  /** How clients respond. */
  readonly respond: (call: Call) => Promise<Completion>;
  readonly isOpen?: () => boolean;
  readonly isOver?: () => boolean;
}

export type World = ReturnType<typeof world>;

/** Defaults: one client thread, no nemesis and a timeout of one second. */
export function world(options: WorldOptions) {
  const clock = new VirtualClock();
  const entries: Entry[] = [];
  const clients: OpenedClient[] = [];
  let calls = 0;
  const open = (process: number, thread: number): Client => {
    const opened: OpenedClient = { process, thread, calls: [], closed: false };
    clients.push(opened);
    return {
      invoke(operation, signal) {
        if (opened.closed) throw new Error('invoked after it was closed');
        opened.calls.push(operation);
        return options.respond({ operation, signal, n: calls++, process });
      },
      ...(options.isOpen === undefined ? {} : { isOpen: options.isOpen }),
      ...(options.isOver === undefined ? {} : { isOver: options.isOver }),
      close() {
        opened.closed = true;
        return Promise.resolve();
      },
    };
  };
  const interpreter = openInterpreter({
    clientThreads: 1,
    nemeses: [],
    clock,
    originNs: 0,
    operationTimeoutMs: 1_000,
    openClient: (process, thread) => Promise.resolve(open(process, thread)),
    applyNemesis: () => Promise.reject(new Error('no nemesis')),
    classify: (thrown) => (thrown instanceof Refused ? fail('refused') : info('lost')),
    record: (entry) => entries.push(entry),
    ...options,
  });
  return { clock, entries, clients, interpreter, open };
}

/** Answers after the given time. */
export async function afterMs(
  clock: Clock,
  ms: number,
  completion: Completion,
): Promise<Completion> {
  await sleep(clock, ms * nsPerMs);
  return completion;
}

export const never = (): Promise<never> => new Promise(() => {});

/** `0 invoke write 7`, or the error in the value's place: a form that tests can compare. */
export const lines = (entries: readonly Entry[]): string[] =>
  entries.map(({ process, type, f, value, error }) =>
    [process, type, f, error ?? JSON.stringify(value) ?? ''].join(' ').trimEnd(),
  );

/** The times of all entries of a type, in milliseconds. */
export const timesMs = (entries: readonly Entry[], type: Entry['type']): number[] =>
  entries.filter((entry) => entry.type === type).map((entry) => entry.timeNs / nsPerMs);
