/**
 * Stores the output of simulated nodes, in the run's folder or in memory. A trace is the structured
 * events that a node reports, and a log is its lines of text.
 */
import { appendFileSync, closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../core/model/ids.ts';
import type { NodeLog } from '../core/seams/checker.ts';
import type { Traced } from '../core/model/trace.ts';
import { logStamper } from '../store/log-times.ts';
import { nodeFolder } from '../runtimes/nodes.ts';

export interface NodeOutput {
  trace(event: Traced): void;
  log(node: NodeId, line: string): void;
}

export interface SimulationOutput extends NodeOutput, Disposable {}

/** Writes `nodes/<id>/trace.jsonl` and `nodes/<id>/stderr.log`, as nodes in other runtimes do. */
export function outputInFolder(
  runFolder: string,
  nodes: readonly NodeId[],
  now: () => number,
): SimulationOutput {
  // `stamp` records, in a file beside the log, when the log's new lines were written.
  const stamp = logStamper(now);
  const traces = new Map(nodes.map((node) => [node, openTrace(nodeFolder(runFolder, node))]));
  return {
    trace: (event) => traces.get(event.node)!.write(`${JSON.stringify(event)}\n`),
    log(node, line) {
      const log = join(nodeFolder(runFolder, node), 'stderr.log');
      appendFileSync(log, `${line}\n`);
      stamp(log);
    },
    [Symbol.dispose]() {
      for (const trace of traces.values()) trace.close();
    },
  };
}

/** The traces and logs of a simulated run, in memory. */
export interface OutputInMemory extends SimulationOutput {
  readonly events: readonly Traced[];
  /** The log of each node that has logged anything. */
  readonly logs: () => readonly NodeLog[];
}

export function outputInMemory(): OutputInMemory {
  const events: Traced[] = [];
  const logs = new Map<string, string[]>();
  return {
    events,
    logs: () => Array.from(logs, ([node, lines]) => ({ node, file: 'stderr.log', lines })),
    trace: (event) => void events.push(event),
    log(node, line) {
      const lines = logs.get(node) ?? [];
      logs.set(node, lines);
      lines.push(line);
    },
    [Symbol.dispose]: () => {},
  };
}

const bufferCharsMax = 65_536;

/** Opens a node's trace file for buffered appends. */
function openTrace(folder: string) {
  mkdirSync(folder, { recursive: true });
  const file = openSync(join(folder, 'trace.jsonl'), 'a');
  let buffer = '';
  const flush = (): void => {
    writeSync(file, buffer);
    buffer = '';
  };
  return {
    write(line: string) {
      buffer += line;
      if (buffer.length > bufferCharsMax) flush();
    },
    close() {
      flush();
      closeSync(file);
    },
  };
}
