/**
 * The embedded Toxiproxy as a separate process: `main.ts --host 127.0.0.1 --port 8474 --seed 1`.
 *
 * Runs until SIGINT or SIGTERM. With --exit-with-stdin it also exits when stdin ends, which means
 * that its parent is gone. It logs one JSON object per line to stdout, and reports a failure as one
 * sentence on stderr.
 */
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { DspError, exitStatus, messageOf, usageError } from '../../core/errors.ts';
import { logTo } from './log.ts';
import { type EmbeddedOptions, serveEmbedded } from './serve.ts';

interface Arguments extends EmbeddedOptions {
  readonly exitWithStdin: boolean;
}

/** Serves until a signal; returns the exit status. */
async function main(): Promise<number> {
  try {
    const options = readArguments(process.argv.slice(2));
    const end = untilShutdown(options);
    await using _server = await serveEmbedded({ ...options, log: logTo(process.stdout) });
    await end;
    return exitStatus.valid;
  } catch (error) {
    process.stderr.write(`${messageOf(error)}\n`);
    return error instanceof DspError ? error.exitStatus : exitStatus.harness;
  }
}

/** Resolves at a signal, or when stdin ends. */
async function untilShutdown({ exitWithStdin }: Arguments): Promise<void> {
  const ends = [once(process, 'SIGINT'), once(process, 'SIGTERM')];
  if (exitWithStdin) {
    process.stdin.resume();
    ends.push(once(process.stdin, 'close'));
  }
  await Promise.race(ends);
}

function readArguments(args: readonly string[]): Arguments {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        host: { type: 'string', default: 'localhost' },
        port: { type: 'string', default: '8474' },
        seed: { type: 'string', default: '1' },
        'exit-with-stdin': { type: 'boolean', default: false },
      },
    });
    const { host, seed } = values;
    return { host, port: portOf(values.port), seed, exitWithStdin: values['exit-with-stdin'] };
  } catch (error) {
    throw error instanceof DspError ? error : usageError(messageOf(error), undefined, error);
  }
}

function portOf(text: string): number {
  const port = Number(text);
  if (!/^\d+$/.test(text) || port > 65_535) {
    throw usageError(`--port ${text} is not a port: valid are 0 to 65535`);
  }
  return port;
}

process.exit(await main());
