/**
 * The tracer: a process that gives the processes of nodes their clocks, through ptrace(2). Its
 * argument is the path of the compiled `native.c`.
 *
 * It is separate from the controller because a stopped thread waits for it, and because Node.js
 * would take the stops of its own children for their ends. It ends when the controller does, and
 * the kernel then kills every process that it traces.
 */
import { messageOf } from '../../../core/errors.ts';
import { type Message, otherFaults, type Request } from '../messages.ts';
import { loadNative } from './kernel.ts';
import { Tracer } from './tracer.ts';

const advanceMs = 50;

const send = (message: Message): void => void process.send!(message, () => {});
const fail = (why: string, hint = otherFaults): void => send({ type: 'failure', why, hint });
const tracer = new Tracer(fail);

async function answer(request: Request): Promise<void> {
  if (request.type === 'set') tracer.set(request.node, request.settings);
  if (request.type === 'attach') await tracer.attach(request.node, request.leader);
  send({ type: 'reply', processes: request.type === 'read' ? await tracer.read() : [] });
}

function serve(): void {
  process.on('SIGCHLD', () => tracer.drain());
  setInterval(() => {
    tracer.drain();
    tracer.advance();
  }, advanceMs);
  let answered = Promise.resolve();
  process.on('message', (request: Request) => {
    answered = answered.then(() => answer(request));
  });
}

process.on('disconnect', () => process.exit());
process.on('uncaughtException', (error) =>
  fail(`the clocks of servers cannot be changed: ${messageOf(error)}`),
);
try {
  loadNative(process.argv[2]!);
  serve();
} catch (error) {
  fail(
    `the code that changes clocks cannot be loaded: ${messageOf(error)}`,
    'set XDG_CACHE_HOME to a folder on a file system without noexec',
  );
}
