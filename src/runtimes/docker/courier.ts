/**
 * Collects the nodes' traces and assertions when the daemon cannot write into the run's folder.
 *
 * Each node writes to a volume instead, which also survives a kill. The courier, a helper
 * container, reads the volumes, and dsp's main process polls it for new data throughout the run. If
 * anything cannot be fetched, the run ends with an error and its traces are marked as incomplete.
 */
import { appendFileSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { type Remote, remote, type RpcRequest } from '../../core/host/rpc.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { roleAt } from '../../core/model/roles.ts';
import { faultNodes } from '../../core/model/topology.ts';
import type { Assertions } from '../../core/seams/assertions.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { trueTimeNow } from '../../core/time.ts';
import { tracePath } from '../../store/trace-ends.ts';
import { AssertionCollector } from '../assertions/collector.ts';
import { assertionsFolder, firingsSince } from '../assertions/real-nodes.ts';
import { recorderName, recorderSource } from '../coverage/place-recorder.ts';
import { startContainer } from './container.ts';
import { type Chunk, type CourierApi, traceName, volumesMount } from './courier-service.ts';
import { createVolume } from './disks.ts';
import { type DockerRun, dockerName, sidecarSpec } from './docker-run.ts';
import { openChannel } from './exec.ts';
import type { NodeFiles } from './node-files.ts';

const pollMs = 50;
const responseMsMax = 60_000;
const description = "the helper that copies the nodes' traces and assertions";

/**
 * Creates the volumes, starts the courier, and polls it until disposal. `image` is dsp's own image,
 * in which the courier runs.
 */
export async function filesByCourier(
  run: DockerRun,
  image: string,
  clockOffsetNs: number,
): Promise<NodeFiles> {
  const { spec } = run;
  const { nodes } = spec.topology;
  const volumeOf = (node: NodeId): string => dockerName(run.runId, `_files-${node}`);
  await Promise.all(nodes.map((node) => createVolume(run, volumeOf(node), 'files', node)));
  const mounts = nodes.map((node) => [`${volumesMount}/${node}`, volumeOf(node)] as const);
  const courier = await startCourier(run, image, Object.fromEntries(mounts));
  const collector = new AssertionCollector();
  // Fetches everything new: file chunks go to the run's folder, and assertion lines to the
  // collector.
  const sync = async (): Promise<void> => {
    for (let hasMore = true; hasMore;) {
      const delivery = await courier.api.collect();
      for (const chunk of delivery.chunks) append(spec, chunk);
      for (const { line, node } of delivery.lines) collector.line(line, node);
      ({ hasMore } = delivery);
    }
  };
  // Any error is fatal, even a full disk on this host: a chunk is never sent twice.
  const syncOrFail = (): Promise<void> => sync().catch(courier.fail);
  // The poll in progress; polls never overlap. After a failure it stays set, which stops the
  // polling.
  let polling: Promise<unknown> | undefined;
  const timer = setInterval(() => {
    polling ??= syncOrFail().then(
      () => (polling = undefined),
      () => {},
    );
  }, pollMs).unref();
  return {
    assertions: remoteAssertions(spec, courier.api, collector, syncOrFail, clockOffsetNs),
    traceFolder: volumeOf,
    assertionsFolder: volumeOf,
    async beforeStart(node) {
      const files = spec.coverage ? { [recorderName]: readFileSync(recorderSource, 'utf8') } : {};
      await courier.api.beforeStart(node, files);
    },
    lost: courier.lost,
    async [Symbol.asyncDispose]() {
      using _ = courier;
      clearInterval(timer);
      try {
        await polling;
        await courier.api.finish();
        await sync();
      } catch (error) {
        markTracesIncomplete(spec);
        throw error;
      }
    },
  };
}

interface Courier extends Disposable {
  readonly api: Remote<CourierApi>;
  readonly lost: AbortSignal;
  /** Rejects all calls with this error, and throws it. */
  readonly fail: (error: unknown) => never;
}

async function startCourier(
  run: DockerRun,
  image: string,
  mounts: Readonly<Record<string, string>>,
): Promise<Courier> {
  const container = await startContainer(run.docker, {
    ...sidecarSpec(run, '_courier'),
    role: 'courier',
    image,
    network: 'none',
    command: ['sleep', 'infinity'],
    mounts,
    user: '0:0',
  });
  // The courier responds in the order of the requests.
  const pending: PromiseWithResolvers<unknown>[] = [];
  const channel = await openChannel<RpcRequest>(
    container,
    { name: 'courier', what: description },
    (result) => pending.shift()?.resolve(result),
  );
  const failed = new AbortController();
  const lost = AbortSignal.any([channel.lost, failed.signal]);
  lost.addEventListener('abort', () => {
    for (const call of pending.splice(0)) call.reject(lost.reason);
  });
  const onTimeout = (): void =>
    failed.abort(
      environmentError(`${description} did not respond within ${responseMsMax / 1000} s`),
    );
  return {
    api: remote<CourierApi>(async (request) => {
      lost.throwIfAborted();
      const call = Promise.withResolvers<unknown>();
      pending.push(call);
      channel.send(request);
      const timer = setTimeout(onTimeout, responseMsMax);
      return call.promise.finally(() => clearTimeout(timer));
    }),
    lost,
    fail(error) {
      failed.abort(error);
      throw error;
    },
    [Symbol.dispose]: () => channel[Symbol.dispose](),
  };
}

/**
 * Implements `Assertions` through the courier: receives the nodes' assertion results, and switches
 * their failpoints (faults inside a node's own code) on and off.
 */
function remoteAssertions(
  { topology }: ClusterSpec,
  api: Remote<CourierApi>,
  collector: AssertionCollector,
  sync: () => Promise<void>,
  clockOffsetNs: number,
): Assertions {
  let activeSinceNs = 0;
  return {
    listen: collector.listen,
    flush: () => collector.damaged,
    activate(fault) {
      activeSinceNs = trueTimeNow();
      // A failure aborts `lost`, and the next `sync` throws it.
      api.activate(faultNodes(topology), fault).catch(() => {});
    },
    firedCount: () => collector.firedCount,
    deactivate: () => firingsSince(activeSinceNs, collector, clockOffsetNs),
    remote: { sync, stopFailpoints: () => api.deactivate(topology.nodes).then(sync) },
  };
}

/**
 * Appends a chunk to this host's copy of its file. The names come from another machine, so they
 * must not lead out of the node's folder.
 */
function append(spec: ClusterSpec, { node, name, base64 }: Chunk): void {
  if (!spec.topology.nodes.includes(node)) return;
  const path =
    name === traceName && hasTrace(spec, node)
      ? tracePath(spec.runFolder, node)
      : join(assertionsFolder(spec.runFolder, node), basename(name));
  mkdirSync(dirname(path), { recursive: true });
  appendFileSync(path, base64, 'base64');
}

/** Only dsp's own demo nodes, whose roles have a `module`, write a trace. */
const hasTrace = (spec: ClusterSpec, node: NodeId): boolean =>
  roleAt(spec, node).module !== undefined;

/**
 * Appends two lines that are not events, which marks the trace as damaged. A single such line could
 * be the result of a kill.
 */
function markTracesIncomplete(spec: ClusterSpec): void {
  const mark = '\nThis trace is incomplete.\nIts end could not be copied from the container.\n';
  for (const node of spec.topology.nodes)
    if (hasTrace(spec, node)) appendFileSync(tracePath(spec.runFolder, node), mark);
}
