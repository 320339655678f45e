/**
 * The runtime-independent part of a cluster of Maelstrom nodes, which exchange JSON messages on
 * standard input and output: their network, the `init` handshake at each start, and their clients.
 * A runtime only starts the program and passes lines.
 */
import { type DspError, environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Cluster, ClusterSpec } from '../../core/seams/runtime.ts';
import type { MessageBody, StdioSettings } from '../../core/seams/stdio.ts';
import { StartError } from '../../core/host/start-error.ts';
import { nsPerMs } from '../../core/time.ts';
import type { HealthChecks } from '../health.ts';
import { messageClient } from './client.ts';
import { type Message, createMessage, protocolPage } from './message.ts';
import { MessageNetwork, type NetworkOptions } from './network.ts';

/** The callbacks through which a runtime reports on one process of a node. */
export interface Attached {
  readonly onLine: (line: string) => void;
  readonly onEnd: () => void;
  /** Ends the run. */
  readonly onProtocolError: (error: DspError) => void;
}

export interface StdioCluster extends Disposable {
  /** Called at each start. `write` takes a line without its newline, and returns false if full. */
  attach(node: NodeId, write: (line: string) => boolean): Attached;

  /** Succeeds if the node runs and has completed its handshake. */
  readonly status: HealthChecks['status'];
  readonly members: Required<
    Pick<
      Cluster,
      'links' | 'connect' | 'lost' | 'explain' | 'messageCounts' | 'seenTraffic' | 'toxiproxy'
    >
  >;
}

/** The state of one process of a node. */
interface Start {
  /** The handshake request that has no response yet. */
  awaited: MessageBody | undefined;
  hasEnded: boolean;
  readonly ready: Promise<void>;
}

export const stdioSettingsOf = ({
  system,
  options,
  workload,
  topology,
}: ClusterSpec): StdioSettings => system.stdio!({ options, workload, nodes: topology.nodes });

export function stdioCluster(
  spec: ClusterSpec,
  settings: StdioSettings,
  options: NetworkOptions,
  exitHint?: () => string | undefined,
): StdioCluster {
  const network = new MessageNetwork(spec, settings, options);
  const lost = new AbortController();
  const fail = (error: unknown): void => lost.abort(error);
  const starts = new Map<NodeId, Start>();
  const inboxes = new Map(spec.topology.nodes.map((node) => [node, inboxOf(network, node)]));
  return {
    attach(node, write) {
      const ended = new AbortController();
      const inbox = inboxes.get(node)!;
      const client = messageClient(network, node, fail);
      const { promise: ready, resolve } = Promise.withResolvers<void>();
      const start: Start = { awaited: undefined, hasEnded: false, ready };
      starts.set(node, start);
      inbox.open(write, client.name);
      // The handshake: `init`, followed by the workload's greeting if it has one.
      const greet = async (): Promise<void> => {
        const init = { type: 'init', node_id: node, node_ids: spec.topology.nodes };
        for (const request of [init, settings.greeting].filter((each) => each !== undefined)) {
          start.awaited = request;
          const response = await client.request(request, {}, ended.signal);
          if (response.type === 'error') return fail(refusal(node, request, response));
        }
        start.awaited = undefined;
        inbox.release();
        resolve();
      };
      greet().catch(() => {});
      return {
        onProtocolError: fail,
        onLine(line) {
          try {
            if (!start.hasEnded) network.sendLine(node, line);
          } catch (error) {
            fail(error);
          }
        },
        onEnd() {
          if (starts.get(node) === start) inbox.close();
          start.hasEnded = true;
          ended.abort();
        },
      };
    },
    async status(running, _, node) {
      const start = starts.get(node)!;
      if (start.awaited !== undefined) await waitBriefly(start.ready, options);
      if (start.awaited !== undefined || (await running.state()) !== 'running')
        throw new Error('it is not ready');
      return { node, role: 'member', leader: undefined, generation: 0 };
    },
    members: {
      links: network.links,
      toxiproxy: 'none: dsp passes the messages itself',
      lost: lost.signal,
      messageCounts: () => network.counts,
      seenTraffic: async () => network.traffic.between(spec.topology.nodes),
      connect: async ({ node }) => messageClient(network, node, fail),
      explain: async (error) =>
        (lost.signal.reason as unknown) ?? explainStartError(error, starts, spec, exitHint),
    },
    [Symbol.dispose]: () => network[Symbol.dispose](),
  };
}

/** Short, so that a node that has ended is noticed soon. */
const statusWaitMs = 100;

async function waitBriefly(ready: Promise<void>, { clock }: NetworkOptions): Promise<void> {
  const late = Promise.withResolvers<void>();
  const cancel = clock.after(statusWaitMs * nsPerMs, late.resolve);
  await Promise.race([ready, late.promise]).finally(cancel);
}

/**
 * Holds back the messages to a node until its handshake is complete, so that it gets no request
 * before it knows its name and neighbours. Responses pass, because the node may query a service or
 * a peer while it starts.
 */
function inboxOf(network: MessageNetwork, node: NodeId) {
  // The messages that are held back. Undefined while nothing is held: after the handshake, and
  // while the node is down.
  let held: Message[] | undefined = [];
  let write: ((line: string) => boolean) | undefined;
  // The client that performs the handshake, whose messages always pass.
  let greeter = '';
  let nextId = 0;
  // Writes a message to the node, and adds an `id` field if it has none. Maelstrom numbers its
  // messages, and some nodes insist on the field.
  const pass = ({ line, hasId }: Message): boolean =>
    write?.(hasId ? line.trim() : `{"id":${nextId++},${line.trim().slice(1)}`) ?? false;
  network.listen(node, (message) => {
    const mayPass =
      message.src === greeter || (write !== undefined && 'in_reply_to' in message.body);
    if (held === undefined || mayPass) return pass(message);
    if (held.length >= heldMax) return false;
    held.push(message);
    return true;
  });
  const release = (): void => {
    for (const message of held ?? []) pass(message);
    held = undefined;
  };
  return {
    open(writeLine: (line: string) => boolean, client: string): void {
      write = writeLine;
      greeter = client;
      held ??= [];
    },
    release,
    close(): void {
      write = undefined;
      held = undefined;
    },
  };
}

const heldMax = 100_000;

const refusal = (node: NodeId, request: MessageBody, response: MessageBody): DspError =>
  environmentError(
    `${node} responded to ${request.type} with ${JSON.stringify(response)}: expected ${request.type}_ok`,
    protocolPage,
  );

/** Rewrites a startup error, whose usual advice is about ports, which these nodes do not have. */
function explainStartError(
  error: unknown,
  starts: ReadonlyMap<NodeId, Start>,
  spec: ClusterSpec,
  exitHint?: () => string | undefined,
): unknown {
  if (!(error instanceof StartError)) return error;
  const { failure } = error;
  const flush = 'end each message with a line break, and flush stdout';
  if (failure.kind === 'no-operation-succeeded')
    return environmentError(error.message, `every request needs a response to its src; ${flush}`);
  const { kind, node } = failure;
  const awaited = starts.get(node)?.awaited;
  if (awaited === undefined) return error;
  const logs = `see ${spec.runFolder}/nodes/${node}/stderr.log`;
  if (kind === 'exited')
    return environmentError(
      error.message,
      `${exitHint?.() ?? 'a node must read stdin for as long as it is open'}; ${logs}`,
    );
  const { type } = awaited;
  const { line } = createMessage('c1', node, { ...awaited, msg_id: 1 });
  const quoted = type === 'init' ? ` ${line}` : ` the message ${type}`;
  return environmentError(
    `${node} did not respond to${quoted} within ${spec.readyTimeoutMs / 1000} s: expected ${type}_ok with its msg_id as in_reply_to`,
    `${flush}; ${logs}`,
  );
}
