/** Starts the relay that loses replies as a process of this host. */
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { extname } from 'node:path';
import { execa } from 'execa';
import { environmentError } from '../../core/errors.ts';
import { createMutex } from '../../network/links/mutex.ts';
import type { CallRelay } from '../../network/relay/relay.ts';
import { nodeFlags } from '../node-flags.ts';

const program = fileURLToPath(
  new URL(`../../network/relay/relay-main${extname(import.meta.url)}`, import.meta.url),
);

export interface RelayProcess extends AsyncDisposable {
  readonly call: CallRelay;
}

/** `prefix` is what its command begins with, where it runs in another network. */
export function startReplyRelay(
  prefix: readonly string[],
  onSpawn: (pid: number) => void,
): RelayProcess {
  const [file, ...args] = [...prefix, process.execPath, ...nodeFlags, program] as const;
  const running = execa(file, args, {
    stdin: 'pipe',
    stderr: 'ignore',
    buffer: false,
    reject: false,
    killDescendants: true,
  });
  if (running.pid === undefined) throw environmentError(`${name} cannot be started`);
  onSpawn(running.pid);
  running.stdin.on('error', () => {});
  const answers = createInterface(running.stdout)[Symbol.asyncIterator]();
  const inTurn = createMutex();
  return {
    call: (call) =>
      inTurn(async () => {
        running.stdin.write(`${JSON.stringify(call)}\n`);
        const line = await answers.next();
        if (line.done) throw environmentError(`${name} has ended`);
        const { result, error } = JSON.parse(line.value) as { result?: unknown; error?: string };
        if (error !== undefined) throw environmentError(`${name} failed: ${error}`);
        return result;
      }),
    async [Symbol.asyncDispose]() {
      running.kill('SIGKILL');
      await running;
    },
  };
}

const name = 'the relay for faults of single connections';
