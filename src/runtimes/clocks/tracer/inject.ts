/** Executes system calls inside a stopped thread for the tracer, and then restores the thread. */
import { argumentRegisters, Killed, registerIndex, type Stop, type Thread } from './thread.ts';

/** Resolves with the negated `errno` after a failure. */
export type Inject = (number: number, ...args: readonly number[]) => Promise<number>;

const allSignals = Buffer.alloc(8, 0xff);

/**
 * Runs `work` with a function that makes the thread execute a system call. `instruction` is the
 * address of a `syscall` instruction in its process. Afterwards the thread has its registers and
 * signal mask back, and is held in a new trap (the ptrace stop after an interrupt).
 */
export async function injecting(
  thread: Thread,
  instruction: number,
  work: (inject: Inject) => Promise<void>,
): Promise<void> {
  const { registers, blockedSignals } = thread;
  thread.blockedSignals = allSignals;
  await work(async (number, ...args) => {
    const changed = registers.slice();
    changed[registerIndex.instruction] = BigInt(instruction);
    // rax holds the call's number on entry, and its result on exit.
    changed[registerIndex.result] = BigInt(number);
    // Keeps the kernel from restarting the call that the trap has interrupted.
    changed[registerIndex.call] = -1n;
    for (const [n, index] of argumentRegisters.entries()) changed[index] = BigInt(args[n] ?? 0);
    thread.registers = changed;
    // The thread stops twice: when it enters the call, and when it leaves it.
    await runUntil(thread, 'system-call');
    await runUntil(thread, 'system-call');
    return Number(thread.registers[registerIndex.result]);
  });
  thread.registers = registers;
  // The kernel restarts an interrupted call on its way out of a trap, and not out of other stops.
  thread.held = await runUntil(thread, 'trap');
  thread.blockedSignals = blockedSignals;
}

/** Resumes the thread until it reports a stop of this kind. */
async function runUntil(thread: Thread, kind: Stop['kind']): Promise<Stop> {
  for (let signal = 0; ;) {
    if (kind === 'trap') thread.interrupt();
    thread.step(signal);
    const stop = await new Promise<Stop>((resolve) => (thread.onStop = resolve));
    if (stop.kind === kind) return stop;
    if (stop.kind === 'ended') throw new Killed();
    // SIGSTOP cannot be blocked, so it is passed on. The last trap shows whether it still applies.
    signal = stop.kind === 'signal' ? stop.signal : 0;
  }
}
