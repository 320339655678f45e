/**
 * The trace file of a real node: JSON lines, each with the true time at which its event was traced.
 *
 * Lines are written but not synced. They survive a kill of the process; the host itself never fails
 * during a run.
 */
import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { trueTimeNow } from '../../../src/core/time.ts';
import type { TraceEventName, TraceEvents } from '../../../src/core/model/trace.ts';

export class TraceFile {
  readonly #node: NodeId;
  readonly #file: number;
  readonly #clockOffsetNs: number;
  #lines = '';
  #count = 0;

  constructor(node: NodeId, path: string, clockOffsetNs = 0) {
    this.#node = node;
    this.#clockOffsetNs = clockOffsetNs;
    this.#file = openSync(path, 'a+');
    if (endsMidLine(this.#file)) this.#lines = '\n';
  }

  /** Buffers the event until `flush`. */
  add<Name extends TraceEventName>(event: Name, fields: TraceEvents[Name]): void {
    const node = this.#node;
    const number = this.#count++;
    const timeNs = trueTimeNow() + this.#clockOffsetNs;
    const line = { node, number, timeNs, event, ...fields };
    this.#lines += `${JSON.stringify(line)}\n`;
  }

  flush(): void {
    if (this.#lines === '') return;
    writeSync(this.#file, this.#lines);
    this.#lines = '';
  }

  close(): void {
    this.flush();
    closeSync(this.#file);
  }
}

/** Whether a kill has cut the last line short, so that the next one must start with a newline. */
function endsMidLine(file: number): boolean {
  const { size } = fstatSync(file);
  const last = Buffer.alloc(1);
  return size > 0 && readSync(file, last, 0, 1, size - 1) === 1 && last.toString() !== '\n';
}
