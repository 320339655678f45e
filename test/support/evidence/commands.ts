/**
 * Records the commands that this process starts, with the end of their output. Node does not
 * announce synchronous commands such as `spawnSync`, so those are not recorded.
 */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import type { Readable } from 'node:stream';

export interface Command {
  readonly child: ChildProcess;
  stdout: string;
  stderr: string;
}

const commandsMax = 200;
const outputLengthMax = 20_000;

/** Returns a list that always holds the latest commands, the oldest first. */
export function recordCommands(): readonly Command[] {
  const commands: Command[] = [];
  subscribe('child_process', (message) => {
    const { process: child } = message as { process: ChildProcess };
    child.once('spawn', () => {
      const command: Command = { child, stdout: '', stderr: '' };
      for (const name of ['stdout', 'stderr'] as const)
        observe(child[name], (text) => {
          command[name] = (command[name] + text).slice(-outputLengthMax);
        });
      commands.push(command);
      if (commands.length > commandsMax) commands.shift();
    });
  });
  return commands;
}

/** A `data` listener would start the stream, and the test could miss the first output. */
function observe(stream: Readable | null, onText: (text: string) => void): void {
  if (!stream) return;
  const push = stream.push.bind(stream);
  stream.push = (chunk: Buffer | null, encoding) => {
    if (chunk !== null) onText(chunk.toString());
    return push(chunk, encoding);
  };
}

/** The command line, and how the command has ended. */
export function headingOf({ child }: Command): string {
  const status = child.signalCode ?? child.exitCode ?? 'still running';
  return `$ ${child.spawnargs.join(' ').slice(0, 1000)}  [${status}]`;
}
