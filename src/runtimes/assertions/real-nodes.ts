/**
 * Assertions and failpoints of processes and containers. Each node shares a folder with dsp,
 * `nodes/<id>/assertions`. A container keeps its environment when it is started again, so the
 * output always has the same name, and that of an earlier start is renamed.
 */
import { chmodSync, mkdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { failpointsVariable, outputVariable } from '../../assert/protocol.ts';
import { placeRecorder, recorderName } from '../coverage/place-recorder.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { ActiveFailpoints, Assertions } from '../../core/seams/assertions.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { trueTimeNow } from '../../core/time.ts';
import { faultNodes } from '../../core/model/topology.ts';
import { nodeFolder } from '../nodes.ts';
import { Collector } from './collector.ts';
import { NodeOutput, outputName } from './node-output.ts';

const controlName = 'failpoints.json';
const pollMs = 50;

export const assertionsFolder = (runFolder: string, node: NodeId): string =>
  resolve(nodeFolder(runFolder, node), 'assertions');

type Environment = Readonly<Record<string, string>>;

/**
 * A node's environment with the variables that name its files. `folder` is its `assertionsFolder`
 * as it sees it, and `inherited` what it has without being given it.
 */
export function withAssertions(
  spec: ClusterSpec,
  folder: string,
  own: Environment,
  inherited: NodeJS.ProcessEnv = {},
): Environment {
  if (!rulesOf(spec).assertions) return own;
  const flags = own['NODE_OPTIONS'] ?? inherited['NODE_OPTIONS'] ?? '';
  const preload = `--require ${JSON.stringify(join(folder, recorderName))}`;
  return {
    [outputVariable]: join(folder, outputName),
    ...(spec.needs.includes('code.failpoints') && {
      [failpointsVariable]: join(folder, controlName),
    }),
    ...own,
    // Code from the compile cache has no counters for its blocks.
    ...(spec.coverage && { NODE_OPTIONS: `${preload} ${flags}`, NODE_DISABLE_COMPILE_CACHE: '1' }),
  };
}

export class AssertionFiles implements Assertions, Disposable {
  readonly #spec: ClusterSpec;
  readonly #clockOffsetNs: number;
  readonly #collector = new Collector();
  readonly #outputs = new Map<NodeId, NodeOutput>();
  readonly #timer = setInterval(() => this.flush(), pollMs).unref();
  readonly listen = this.#collector.listen;
  #activeSinceNs = 0;

  /** `clockOffsetNs` is true time minus the nodes' monotonic clock. */
  constructor(spec: ClusterSpec, clockOffsetNs = 0) {
    this.#spec = spec;
    this.#clockOffsetNs = clockOffsetNs;
  }

  /** Called while the node is dead, before each of its starts. */
  beforeStart(node: NodeId): void {
    const start = (this.#outputs.get(node)?.start ?? 0) + 1;
    this.#finish(node);
    if (this.#spec.coverage) placeRecorder(this.#openFolder(node));
    const output = new NodeOutput(this.#openFolder(node), start, (line) =>
      this.#collector.line(line, node),
    );
    this.#outputs.set(node, output);
  }

  flush(): string | undefined {
    for (const output of this.#outputs.values()) output.read();
    return this.#collector.damaged;
  }

  activate(fault: ActiveFailpoints): void {
    this.#activeSinceNs = trueTimeNow();
    for (const node of faultNodes(this.#spec.topology)) {
      const path = join(this.#openFolder(node), controlName);
      rmSync(path, { force: true });
      writeFileSync(path, JSON.stringify({ ...fault, node }), { flag: 'wx', mode: 0o644 });
    }
  }

  firedCount(): number {
    this.flush();
    return this.#collector.firedCount;
  }

  deactivate(): ReturnType<Assertions['deactivate']> {
    for (const node of this.#spec.topology.nodes)
      rmSync(join(this.#folderOf(node), controlName), { force: true });
    this.flush();
    const { count, listed } = this.#collector.takeFirings();
    const [fromNs, toNs] = [this.#activeSinceNs, trueTimeNow()];
    // The offset is only measured, and a clock fault may have changed what the node read.
    const within = (atNs: number): number =>
      Math.min(Math.max(atNs + this.#clockOffsetNs, fromNs), toNs);
    return {
      count,
      listed: listed.map(({ name, node, atNs }) => ({ name, node, atNs: within(atNs) })),
    };
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.deactivate();
    for (const node of this.#outputs.keys()) {
      this.#finish(node);
      try {
        chmodSync(this.#folderOf(node), 0o755);
        rmdirSync(this.#folderOf(node));
      } catch {
        // It has the files of a node with assertions.
      }
    }
  }

  #finish(node: NodeId): void {
    this.#outputs.get(node)?.close();
    this.#outputs.delete(node);
  }

  /** A node may run as any user, but no other user may replace dsp's files. */
  #openFolder(node: NodeId): string {
    mkdirSync(this.#folderOf(node), { recursive: true });
    chmodSync(this.#folderOf(node), 0o1777);
    return this.#folderOf(node);
  }

  #folderOf(node: NodeId): string {
    return assertionsFolder(this.#spec.runFolder, node);
  }
}
