/**
 * Writes the folder of a very long run: reads and writes of registers by many clients, and the
 * traces of five nodes. It is generated while it is written, so memory does not grow with its
 * length.
 */
import { closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { encodeEntry, encodeHeader } from '../src/core/history/codec.ts';
import type { Entry } from '../src/core/history/entry.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import type { Plan } from '../src/core/model/plan.ts';
import { runFiles } from '../src/store/run-folder.ts';

const clients = 100;
const keysAtOnce = 5;
const operationsPerKey = 120;
const stepNs = 1e9 / 7000 / 2;

/** `plan` must use `replicated-log` and `register`. */
export function writeLongRun(folder: string, plan: Plan, operations: number): void {
  mkdirSync(folder, { recursive: true });
  using planFile = lines(join(folder, runFiles.plan));
  planFile.write(JSON.stringify({ ...plan, concurrency: clients, nodes: 5 }));
  using history = lines(join(folder, runFiles.history));
  using traces = traceFiles(folder);
  history.write(
    encodeHeader({ format: 'dsp-history', version: 1, originNs: 0, startedAt: '2026-01-01T00:00' }),
  );
  let index = 0;
  const add = (entry: Omit<Entry, 'index' | 'timeNs'>) =>
    history.write(encodeEntry({ index, timeNs: Math.round(++index * stepNs), ...entry }));
  const phase = (f: string, value: unknown = null) =>
    add({ process: 'phase', type: 'info', f, value });
  phase('set-up');
  phase('load', { nemeses: [] });
  for (const entry of load(operations)) {
    add(entry);
    if (entry.f === 'write' && entry.type === 'ok') traces.replicate(Math.round(index * stepNs));
  }
  phase('heal');
  phase('recover', { boundSeconds: 20, threads: clients });
  phase('settle', {
    boundSeconds: 20,
    quietSeconds: 2,
    recoveredThreads: clients,
    threads: clients,
  });
  phase('final-reads', {});
  phase('done', { interrupted: false });
}

/**
 * Clients take turns, so each operation overlaps those of all others. It takes effect when it
 * completes.
 */
function* load(operations: number): Generator<Omit<Entry, 'index' | 'timeNs'>> {
  const open: ({ f: string; key: number; value: number | null } | undefined)[] = [];
  const values = new Map<number, number>();
  for (let number = 0; number < operations + clients; number++) {
    const process = number % clients;
    const node = nodeIds(5)[process % 5]!;
    const ended = open[process];
    if (ended !== undefined) {
      const { f, key, value } = ended;
      if (value !== null) values.set(key, value);
      yield { process, type: 'ok', f, key, value: value ?? values.get(key) ?? null, node };
    }
    if (number >= operations) continue;
    const key =
      Math.floor(number / (operationsPerKey * keysAtOnce)) * keysAtOnce + (number % keysAtOnce);
    values.delete(key - 10 * keysAtOnce);
    const isWrite = (number * 7919) % 13 < 6;
    const next = { f: isWrite ? 'write' : 'read', key, value: isWrite ? number : null };
    open[process] = next;
    yield { process, type: 'invoke', ...next, node };
  }
}

function traceFiles(folder: string) {
  const files = nodeIds(5).map((node) => {
    mkdirSync(join(folder, runFiles.nodes, node), { recursive: true });
    return { node, file: lines(join(folder, runFiles.nodes, node, 'trace.jsonl')), number: 0 };
  });
  const traceAll = (timeNs: number, event: string, fields: object, nodes = files) => {
    for (const each of nodes)
      each.file.write(
        `${JSON.stringify({ node: each.node, number: each.number++, timeNs, event, ...fields })}\n`,
      );
  };
  traceAll(1, 'started', { incarnation: 1 });
  traceAll(2, 'generation-entered', { generation: 1 });
  traceAll(3, 'leader-elected', { generation: 1 }, files.slice(0, 1));
  let index = 0;
  return {
    replicate(timeNs: number) {
      const digest = ((index++ * 2654435761) % 2 ** 32).toString(16).padStart(8, '0');
      traceAll(timeNs, 'entry-appended', { index, generation: 1 });
      traceAll(timeNs + 1, 'high-water-mark-moved', { mark: index, generation: 1 });
      traceAll(timeNs + 2, 'entry-applied', { index, generation: 1, digest });
    },
    [Symbol.dispose]: () => files.forEach(({ file }) => file[Symbol.dispose]()),
  };
}

/** Writes a file in large pieces. */
function lines(path: string) {
  const file = openSync(path, 'w');
  let waiting = '';
  const flush = () => {
    writeSync(file, waiting);
    waiting = '';
  };
  return {
    write(text: string) {
      waiting += text;
      if (waiting.length > 2 ** 20) flush();
    },
    [Symbol.dispose]() {
      flush();
      closeSync(file);
    },
  };
}
