/**
 * Routes the messages between Maelstrom nodes, their clients and the built-in services, with
 * latency and faults. It runs on the host's clock or the simulator's.
 */
import { clientsHost, type HostId, type NodeId } from '../../core/model/ids.ts';
import { TrafficLog } from '../../core/model/traffic-log.ts';
import { type Random, seededRandom } from '../../core/random.ts';
import type { ClusterSpec, Links } from '../../core/seams/runtime.ts';
import type { MessageBody, MessageCounts, StdioSettings } from '../../core/seams/stdio.ts';
import { type Clock, nsPerMs } from '../../core/time.ts';
import { networkFaults, type NetworkFaults } from './faults.ts';
import { exactBody, type Message, createMessage, parseMessage, protocolError } from './message.ts';
import { type MaelstromService, servicesOf } from './services.ts';

export interface Transit {
  readonly from: HostId;
  readonly to: HostId;
  readonly sentMs: number;
  /** Undefined if the message was lost. */
  readonly arrivedMs: number | undefined;
  readonly message: Message;
}

export interface NetworkOptions {
  readonly clock: Clock;
  /** The maximum random delay added to each message. In virtual time, nothing else takes time. */
  readonly jitterMs: number;
  readonly onTransit: ((transit: Transit) => void) | undefined;
  /** Writes a line to the terminal. */
  readonly echo: (line: string) => void;
}

/** Delivers a message to a client or a node. Returns false if it cannot accept the message. */
export type MessageReceiver = (message: Message, sender: HostId) => boolean;

export class MessageNetwork {
  /** Messages are recorded as datagrams, since they need no connection. */
  readonly traffic = new TrafficLog();
  readonly #settings: StdioSettings;
  readonly #options: NetworkOptions;
  readonly #nodes: ReadonlySet<string>;
  readonly #random: Random;
  readonly #faults: NetworkFaults;
  readonly #services: ReadonlyMap<string, MaelstromService>;
  readonly #receivers = new Map<string, MessageReceiver>();
  readonly #counts = { clients: 0, servers: 0, dropped: 0 };
  /** The arrival time of the last message, by sender and receiver. Used to preserve order. */
  readonly #lastArrivalMs = new Map<string, number>();
  readonly #timers = new Set<() => void>();
  #clientCount = 0;
  #isOpen = true;

  constructor({ topology, seed }: ClusterSpec, settings: StdioSettings, options: NetworkOptions) {
    const random = seededRandom(seed).fork('messages');
    this.#settings = settings;
    this.#options = options;
    this.#nodes = new Set(topology.nodes);
    this.#random = random.fork('latency');
    this.#faults = networkFaults(topology.links, random.fork('faults'));
    this.#services = servicesOf(random, options.clock);
  }

  get links(): Links {
    return this.#faults.links;
  }

  get counts(): MessageCounts {
    return { ...this.#counts };
  }

  /** Without a receiver, messages to the name are lost. */
  listen(name: string, receiver: MessageReceiver | undefined): void {
    if (receiver === undefined) this.#receivers.delete(name);
    else this.#receivers.set(name, receiver);
  }

  newClient(): string {
    return `c${this.#clientCount++}`;
  }

  /** Sends a line that the node wrote. Throws a protocol error. */
  sendLine(node: NodeId, line: string): void {
    if (line.trim() === '') return;
    const message = parseMessage(node, line);
    // A node may pass on a request under the name of its client.
    if (this.#hostOf(message.src) === undefined)
      throw protocolError(node, line, `src to be "${node}", the node_id of its init`);
    if (this.#hostOf(message.dest) === undefined) {
      const services = [...this.#services.keys()].join(', ');
      throw protocolError(node, line, `dest to be one of node_ids, a client, or ${services}`);
    }
    this.send(node, message);
  }

  send(from: HostId, message: Message): void {
    if (!this.#isOpen) return;
    const to = this.#hostOf(message.dest)!;
    const involvesClient = from === clientsHost || to === clientsHost;
    this.#counts[involvesClient ? 'clients' : 'servers']++;
    if (!involvesClient) this.traffic.add(from, to, 'udp', 0);
    if (this.#settings.echoed.has('send')) this.#options.echo(`send ${message.line}`);
    const sentMs = this.#options.clock.now() / nsPerMs;
    const involvesService = this.#services.has(from) || this.#services.has(to);
    const delays = involvesService ? [0] : this.#faults.delaysMsOf(from, to);
    if (delays.length === 0) this.#report({ from, to, sentMs, arrivedMs: undefined, message });
    for (const addedMs of delays) {
      const baseMs = this.#baseDelayMs(from, to, sentMs, involvesClient);
      this.#after(baseMs + addedMs, () => this.#arrive(from, to, sentMs, message));
    }
  }

  /** Messages on their way are dropped. */
  [Symbol.dispose](): void {
    this.#isOpen = false;
    for (const cancel of this.#timers) cancel();
  }

  /**
   * Returns the host of a node, a service or an existing client (`c0`, `c1`, …), and undefined for
   * any other name.
   */
  #hostOf(name: string): HostId | undefined {
    if (this.#nodes.has(name) || this.#services.has(name)) return name as NodeId;
    return /^c\d+$/.test(name) && Number(name.slice(1)) < this.#clientCount
      ? clientsHost
      : undefined;
  }

  /**
   * Returns a message's delay without faults: latency plus jitter. With jitter, messages of
   * clients, and all messages if `keepsOrder` is set, arrive at least 1 µs after the previous one
   * of the same pair.
   */
  #baseDelayMs(from: HostId, to: HostId, sentMs: number, involvesClient: boolean): number {
    const { jitterMs } = this.#options;
    const latencyMs = involvesClient ? 0 : this.#settings.latencyMs(this.#random);
    if (jitterMs === 0) return latencyMs;
    const delayMs = latencyMs + jitterMs * (0.1 + 0.9 * this.#random.fraction());
    if (!this.#settings.keepsOrder && !involvesClient) return delayMs;
    const pair = `${from} ${to}`;
    const arrivalMs = Math.max(sentMs + delayMs, (this.#lastArrivalMs.get(pair) ?? 0) + 1e-3);
    this.#lastArrivalMs.set(pair, arrivalMs);
    return arrivalMs - sentMs;
  }

  #after(delayMs: number, deliver: () => void): void {
    if (delayMs <= 0) return deliver();
    const cancel = this.#options.clock.after(delayMs * nsPerMs, () => {
      this.#timers.delete(cancel);
      deliver();
    });
    this.#timers.add(cancel);
  }

  #arrive(from: HostId, to: HostId, sentMs: number, message: Message): void {
    const nowMs = this.#options.clock.now() / nsPerMs;
    const service = this.#services.get(to);
    const isTaken =
      service !== undefined || this.#receivers.get(message.dest)?.(message, from) === true;
    this.#report({ from, to, sentMs, arrivedMs: isTaken ? nowMs : undefined, message });
    // A service responds to each message, except to one from a service: two services would
    // otherwise send each other errors without end.
    if (service === undefined || this.#services.has(message.src)) return;
    // Integers that JavaScript would round are kept as raw JSON.
    const request = exactBody(message, (digits) => rawJson(digits));
    const response: MessageBody = {
      ...service(message.src, request),
      in_reply_to: request['msg_id'],
    };
    this.send(to, createMessage(to, message.src, response));
  }

  #report(transit: Transit): void {
    if (transit.arrivedMs === undefined) this.#counts.dropped++;
    else if (this.#settings.echoed.has('recv')) this.#options.echo(`recv ${transit.message.line}`);
    this.#options.onTransit?.(transit);
  }
}

const { rawJSON: rawJson } = JSON as unknown as { readonly rawJSON: (text: string) => unknown };
