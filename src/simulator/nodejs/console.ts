/** The output of a simulated program, which goes to its node's log. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { NodeJsHost } from './host.ts';

/** A stream that writes whole lines to the log. */
export function lineWriter(log: (line: string) => void, fd: number): Writable {
  const decoder = new StringDecoder();
  let partialLine = '';
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, _encoding, done) {
      const lines = (partialLine + decoder.write(chunk)).split('\n');
      partialLine = lines.pop()!;
      for (const line of lines) log(line);
      done();
    },
  });
  return Object.assign(stream, { fd });
}

/** A `console` that writes to these streams, and whose `time` methods measure virtual time. */
export function consoleOf(host: NodeJsHost, stdout: Writable, stderr: Writable): object {
  const nodeConsole = new Console({ stdout, stderr, colorMode: false });
  const startTimes = new Map<string, number>();
  const timeLog = (label = 'default', ...more: readonly unknown[]): void => {
    const startMs = startTimes.get(label);
    if (startMs !== undefined)
      nodeConsole.log(
        '%s: %sms',
        label,
        Number((host.monotonicNow() - startMs).toFixed(3)),
        ...more,
      );
  };
  return Object.assign(nodeConsole, {
    Console,
    time: (label = 'default') =>
      void startTimes.set(label, startTimes.get(label) ?? host.monotonicNow()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      startTimes.delete(label);
    },
    profile() {},
    profileEnd() {},
    timeStamp() {},
  });
}
