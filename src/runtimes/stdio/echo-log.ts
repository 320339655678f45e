/** Follows a node's log, for `--log-stderr`. */
import { closeSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

const pollMs = 100;

/** Creates the file. Disposal passes on the last lines. */
export function echoLog(path: string, onLine: (line: string) => void): Disposable {
  const file = openSync(path, 'a+');
  const buffer = Buffer.alloc(2 ** 16);
  const decoder = new StringDecoder();
  let position = 0;
  let partialLine = '';
  const read = (): void => {
    for (
      let bytes;
      (bytes = readSync(file, buffer, 0, buffer.length, position)) > 0;
      position += bytes
    ) {
      const lines = (partialLine + decoder.write(buffer.subarray(0, bytes))).split('\n');
      partialLine = lines.pop()!;
      for (const line of lines) onLine(line);
    }
  };
  const timer = setInterval(read, pollMs);
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      read();
      if (partialLine !== '') onLine(partialLine);
      closeSync(file);
    },
  };
}
