/**
 * Watches the logs and data folders of real nodes for the events that their system declares, and
 * records each as a mark. Only events from the start of the load count: the first election tests
 * nothing.
 */
import { join, matchesGlob } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import { startsNoNode } from '../../core/model/roles.ts';
import { eventReached, eventsDeclared, type SystemEvent } from '../../core/model/system-events.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { GrowingFile } from '../../judge/live/growing-file.ts';
import { nodeFolder } from '../../runtimes/nodes.ts';
import { logFiles } from '../../store/log-times.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';

const logPollMs = 50;
const filePollMs = 250;
const chunkBytes = 2 ** 16;

type Events = readonly (readonly [name: string, event: SystemEvent])[];
type WatchedCluster = Pick<Cluster, 'dataFiles'> & {
  readonly nodes: Pick<Cluster['nodes'], 'ids'>;
};

/** Undefined for a system that declares no events. */
export function watchEvents(
  system: Pick<System, 'events' | 'roles'>,
  cluster: WatchedCluster,
  { runFolder, isVirtual }: { readonly runFolder: string; readonly isVirtual: boolean },
): EventWatch | undefined {
  const all = Object.entries(system.events ?? {}) as Events;
  if (all.length === 0) return undefined;
  const hasOutput = !isVirtual && !startsNoNode(system);
  const observed = all.filter(
    ([, event]) => hasOutput && ('log' in event || cluster.dataFiles !== undefined),
  );
  const unobserved = all.filter((each) => !observed.includes(each)).map(([name]) => name);
  return new EventWatch(cluster, runFolder, observed, unobserved);
}

export class EventWatch implements Disposable {
  readonly #cluster: WatchedCluster;
  readonly #observed: Events;
  readonly #unobserved: readonly string[];
  readonly #logs: readonly { readonly node: NodeId; readonly file: GrowingFile }[];
  /** The files that each node had at the last poll. */
  readonly #files = new Map<NodeId, ReadonlySet<string>>();
  /** How often each event has happened, by its name and node. */
  readonly #counts = new Map<string, number>();
  readonly #timers: NodeJS.Timeout[] = [];
  #interpreter: Pick<Interpreter, 'note'> | undefined;
  #isListing = false;

  constructor(
    cluster: WatchedCluster,
    runFolder: string,
    observed: Events,
    unobserved: readonly string[],
  ) {
    this.#cluster = cluster;
    this.#observed = observed;
    this.#unobserved = unobserved;
    const readsLogs = observed.some(([, event]) => 'log' in event);
    this.#logs = (readsLogs ? cluster.nodes.ids : []).flatMap((node) =>
      logFiles.map((name) => ({
        node,
        file: new GrowingFile(join(nodeFolder(runFolder, node), name)),
      })),
    );
  }

  /** Called when the load begins. */
  begin(interpreter: Pick<Interpreter, 'note'>): void {
    // Without an interpreter, this only skips what the nodes have logged so far.
    this.flush();
    this.#interpreter = interpreter;
    const observed = this.#observed.map(([name]) => name);
    interpreter.note(eventsDeclared, { observed, unobserved: this.#unobserved });
    if (this.#logs.length > 0) this.#timers.push(setInterval(() => this.flush(), logPollMs));
    if (!this.#observed.some(([, event]) => 'file' in event)) return;
    void this.#listFiles();
    this.#timers.push(setInterval(() => void this.#listFiles(), filePollMs));
  }

  isObserved(name: string): boolean {
    return this.#observed.some(([each]) => each === name);
  }

  countOf(name: string, node: NodeId): number {
    return this.#counts.get(`${name} ${node}`) ?? 0;
  }

  /** Reads what the nodes have logged since the last call. */
  flush(): void {
    for (const { node, file } of this.#logs) {
      for (let chunk = file.read(chunkBytes); chunk.length > 0; chunk = file.read(chunkBytes)) {
        const lines = chunk.toString().split('\n');
        for (const [name, event] of this.#observed)
          if ('log' in event) this.#record(name, node, countMatches(lines, event.log));
      }
    }
  }

  [Symbol.dispose](): void {
    for (const timer of this.#timers) clearInterval(timer);
    this.#interpreter = undefined;
    for (const { file } of this.#logs) file[Symbol.dispose]();
  }

  /** The first listing of each node only shows which files are old. */
  async #listFiles(): Promise<void> {
    if (this.#isListing) return;
    this.#isListing = true;
    for (const node of this.#cluster.nodes.ids) {
      // A folder may vanish while it is listed. The next poll sees what this one has missed.
      const paths = await this.#cluster.dataFiles!(node).catch(() => undefined);
      if (paths === undefined) continue;
      const earlier = this.#files.get(node);
      this.#files.set(node, new Set(paths));
      const added = earlier === undefined ? [] : paths.filter((path) => !earlier.has(path));
      for (const [name, event] of this.#observed)
        if ('file' in event)
          this.#record(name, node, added.filter((path) => matchesGlob(path, event.file)).length);
    }
    this.#isListing = false;
  }

  /** Several occurrences in one poll share a mark, so a busy log does not flood the history. */
  #record(event: string, node: NodeId, count: number): void {
    if (count === 0 || this.#interpreter === undefined) return;
    this.#counts.set(`${event} ${node}`, this.countOf(event, node) + count);
    this.#interpreter.note(eventReached, { event, node });
  }
}

/** `search` ignores the state that a pattern with the flag `g` keeps between calls of `test`. */
const countMatches = (lines: readonly string[], pattern: RegExp | string): number =>
  lines.filter((line) =>
    typeof pattern === 'string' ? line.includes(pattern) : line.search(pattern) >= 0,
  ).length;
