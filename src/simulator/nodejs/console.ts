/** The output of a simulated program, which goes to its node's log. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { NodeJsHost } from './host.ts';

/** A stream that writes whole lines to the log. */
export function lineWriter(log: (line: string) => void, fd: number): Writable {
  const decoder = new StringDecoder();
  let rest = '';
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, _encoding, done) {
      const lines = (rest + decoder.write(chunk)).split('\n');
      rest = lines.pop()!;
      for (const line of lines) log(line);
      done();
    },
  });
  return Object.assign(stream, { fd });
}

/** Its timers measure virtual time. */
export function consoleOf(host: NodeJsHost, stdout: Writable, stderr: Writable): object {
  const own = new Console({ stdout, stderr, colorMode: false });
  const began = new Map<string, number>();
  const timeLog = (label = 'default', ...more: readonly unknown[]): void => {
    const beganMs = began.get(label);
    if (beganMs !== undefined)
      own.log('%s: %sms', label, Number((host.monotonicNow() - beganMs).toFixed(3)), ...more);
  };
  return Object.assign(own, {
    Console,
    time: (label = 'default') => void began.set(label, began.get(label) ?? host.monotonicNow()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label);
      began.delete(label);
    },
    profile() {},
    profileEnd() {},
    timeStamp() {},
  });
}
