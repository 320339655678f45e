/**
 * The entry point of the tracer, a process that skews the clocks of the nodes' processes through
 * ptrace(2). It patches each process's vDSO (`patch.ts`) and translates the system calls that take
 * or return a wall-clock time (`translate.ts`). Its argument is the path of the compiled
 * `native.c`.
 *
 * It is separate from the controller because a stopped thread waits for it, and because Node.js
 * would mistake the ptrace stops of its own children for exits. It exits with the controller, and
 * the kernel then kills every process that it traces.
 */
import { messageOf } from '../../../core/errors.ts';
import { serveParent } from '../../../core/host/rpc.ts';
import { omitClockNemesisHint, type TracerApi, type TracerFailure } from '../messages.ts';
import { loadNative } from './kernel.ts';
import { ClockTracer } from './tracer.ts';

const advanceMs = 50;

const fail = (why: string, hint = omitClockNemesisHint): void =>
  void process.send!({ why, hint } satisfies TracerFailure, () => {});
const onError = (error: unknown): void =>
  fail(`the clocks of servers cannot be changed: ${messageOf(error)}`);
const tracer = new ClockTracer(fail);

process.on('uncaughtException', onError);
let lastCall: Promise<unknown> = Promise.resolve();
serveParent(tracer satisfies TracerApi, (call) => {
  // A call that throws is a failure of the tracer, and no later call runs.
  lastCall = lastCall.then(call);
  lastCall.catch(onError);
  return lastCall;
});
try {
  loadNative(process.argv[2]!);
  process.on('SIGCHLD', () => tracer.drain());
  setInterval(() => {
    tracer.drain();
    tracer.advance();
  }, advanceMs);
} catch (error) {
  fail(
    `the code that changes clocks cannot be loaded: ${messageOf(error)}`,
    'set XDG_CACHE_HOME to a folder on a file system without noexec',
  );
}
