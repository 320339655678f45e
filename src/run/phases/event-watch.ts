/**
 * Watches the logs and data folders of real nodes for the events that their system declares, and
 * records each as a mark. Only events from the start of the load count: the first election tests
 * nothing.
 */
import { join, matchesGlob } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import { eventReached, eventsDeclared, snapshotInstalled } from '../../core/model/system-events.ts';
import type { LoggedLine } from '../../core/seams/events.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import { GrowingFile } from '../../judge/live/growing-file.ts';
import { nodeFolder } from '../../runtimes/nodes.ts';
import { logFiles } from '../../store/log-times.ts';
import { rawPathOf } from '../../store/raw-logs.ts';
import {
  roleDeclarationOf,
  type DeclaringSystem,
  type NamedMatcher,
} from '../events/declarations.ts';
import { OutputLine } from '../events/log-line.ts';
import { matchLine, type LineMatcher } from '../events/matcher.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';

const logPollMs = 50;
const filePollMs = 250;
const chunkBytes = 2 ** 16;

/** A matcher with the nodes of the role that it applies to. */
type Events = readonly (NamedMatcher & { readonly nodes: readonly NodeId[] })[];
type WatchedCluster = Pick<Cluster, 'dataFiles' | 'topology'> & {
  readonly nodes: Pick<Cluster['nodes'], 'ids'>;
};

interface WatchOptions {
  readonly runFolder: string;
  readonly isVirtual: boolean;
  readonly given?: Plan['given'];
}

/** Undefined for a system that declares no events to reach. */
export function watchEvents(
  system: DeclaringSystem,
  cluster: WatchedCluster,
  { runFolder, isVirtual, given }: WatchOptions,
): EventWatch | undefined {
  const all = cluster.topology.roles.flatMap(({ name: role, nodes, external }) => {
    const { counted, traced } = roleDeclarationOf(system, role, given?.pattern);
    // Invariants report their own missing events, but a sweep waits for this one.
    const awaited = traced.filter(({ name }) => name === snapshotInstalled);
    return [...counted, ...awaited].map(({ name, matcher }) => ({
      name,
      matcher,
      nodes,
      external,
    }));
  });
  if (all.length === 0) return undefined;
  const observed = all.filter(
    ({ matcher, external }) =>
      !isVirtual && !external && (!('file' in matcher) || cluster.dataFiles !== undefined),
  );
  const unobserved = namesOf(all).filter((name) => !namesOf(observed).includes(name));
  return new EventWatch(cluster, runFolder, observed, unobserved);
}

const namesOf = (events: Events): readonly string[] => [...new Set(events.map(({ name }) => name))];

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
    const readsLogs = observed.some(({ matcher }) => !('file' in matcher));
    this.#logs = (readsLogs ? cluster.nodes.ids : []).flatMap((node) =>
      logFiles.map((name) => ({
        node,
        file: new GrowingFile(join(rawPathOf(nodeFolder(runFolder, node)), name), ['\n', '\r']),
      })),
    );
  }

  /** Called when the load begins. */
  begin(interpreter: Pick<Interpreter, 'note'>): void {
    // Without an interpreter, this only skips what the nodes have logged so far.
    this.flush();
    this.#interpreter = interpreter;
    const observed = namesOf(this.#observed);
    interpreter.note(eventsDeclared, { observed, unobserved: this.#unobserved });
    if (this.#logs.length > 0) this.#timers.push(setInterval(() => this.flush(), logPollMs));
    if (!this.#observed.some(({ matcher }) => 'file' in matcher)) return;
    void this.#listFiles();
    this.#timers.push(setInterval(() => void this.#listFiles(), filePollMs));
  }

  isObserved(name: string): boolean {
    return this.#observed.some((each) => each.name === name);
  }

  observedNames(): string[] {
    return [...new Set(this.#observed.map(({ name }) => name))];
  }

  countOf(name: string, node: NodeId): number {
    return this.#counts.get(`${name} ${node}`) ?? 0;
  }

  /** Reads what the nodes have logged since the last call. */
  flush(): void {
    for (const { node, file } of this.#logs) {
      for (let chunk = file.read(chunkBytes); chunk.length > 0; chunk = file.read(chunkBytes)) {
        const lines = chunk
          .toString()
          .split(/\r\n?|\n/)
          .map(formsOf);
        for (const { name, matcher, nodes } of this.#observed)
          if (!('file' in matcher) && nodes.includes(node))
            this.#record(name, node, countMatches(lines, matcher));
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
      for (const { name, matcher, nodes } of this.#observed)
        if ('file' in matcher && nodes.includes(node))
          this.#record(name, node, added.filter((path) => matchesGlob(path, matcher.file)).length);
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

/** A pattern may be written for the line with its colour codes, or without them. */
function formsOf(raw: string): readonly LoggedLine[] {
  const plain = new OutputLine(raw);
  return plain.text === raw ? [plain] : [plain, { text: raw, json: undefined }];
}

const countMatches = (lines: readonly (readonly LoggedLine[])[], matcher: LineMatcher): number =>
  lines.filter((forms) => forms.some((line) => matchLine(matcher, line))).length;
