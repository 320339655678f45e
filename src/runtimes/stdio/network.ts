/** The network of nodes that speak on standard input and output. It runs on any clock. */
import { clientsHost, type HostId, type NodeId } from '../../core/model/ids.ts';
import { type Random, seededRandom } from '../../core/random.ts';
import type { ClusterSpec, Links } from '../../core/seams/runtime.ts';
import type { Body, MessageCounts, StdioSettings } from '../../core/seams/stdio.ts';
import { type Clock, nsPerMs } from '../../core/time.ts';
import { networkFaults, type NetworkFaults } from './faults.ts';
import { exactBody, type Message, messageOf, parseMessage, protocolError } from './message.ts';
import { type Service, servicesOf } from './services.ts';

export interface Transit {
  readonly from: HostId;
  readonly to: HostId;
  readonly sentMs: number;
  /** Undefined if it was lost. */
  readonly arrivedMs: number | undefined;
  readonly message: Message;
}

export interface NetworkOptions {
  readonly clock: Clock;
  /** In virtual time nothing else takes time, so every message takes up to this much longer. */
  readonly jitterMs: number;
  readonly onTransit: ((transit: Transit) => void) | undefined;
  /** Writes a line to the terminal. */
  readonly echo: (line: string) => void;
}

/** A client or a node. False if it cannot take the message. */
export type Receiver = (message: Message, sender: HostId) => boolean;

export class MessageNetwork {
  readonly #settings: StdioSettings;
  readonly #options: NetworkOptions;
  readonly #nodes: ReadonlySet<string>;
  readonly #random: Random;
  readonly #faults: NetworkFaults;
  readonly #services: ReadonlyMap<string, Service>;
  readonly #receivers = new Map<string, Receiver>();
  readonly #counts = { clients: 0, servers: 0, dropped: 0 };
  /** By sender and receiver: when the last message arrives. */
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
  listen(name: string, receiver: Receiver | undefined): void {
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
    const isOfClient = from === clientsHost || to === clientsHost;
    this.#counts[isOfClient ? 'clients' : 'servers']++;
    if (this.#settings.echoed.has('send')) this.#options.echo(`send ${message.line}`);
    const sentMs = this.#options.clock.now() / nsPerMs;
    const isOfService = this.#services.has(from) || this.#services.has(to);
    const delays = isOfService ? [0] : this.#faults.delaysMsOf(from, to);
    if (delays.length === 0) this.#ended({ from, to, sentMs, arrivedMs: undefined, message });
    for (const addedMs of delays) {
      const usualMs = this.#usualDelayMs(from, to, sentMs, isOfClient);
      this.#after(usualMs + addedMs, () => this.#arrive(from, to, sentMs, message));
    }
  }

  /** Messages on their way are dropped. */
  [Symbol.dispose](): void {
    this.#isOpen = false;
    for (const cancel of this.#timers) cancel();
  }

  #hostOf(name: string): HostId | undefined {
    if (this.#nodes.has(name) || this.#services.has(name)) return name as NodeId;
    return /^c\d+$/.test(name) && Number(name.slice(1)) < this.#clientCount
      ? clientsHost
      : undefined;
  }

  #usualDelayMs(from: HostId, to: HostId, sentMs: number, isOfClient: boolean): number {
    const { jitterMs } = this.#options;
    const latencyMs = isOfClient ? 0 : this.#settings.latencyMs(this.#random);
    if (jitterMs === 0) return latencyMs;
    const delayMs = latencyMs + jitterMs * (0.1 + 0.9 * this.#random.fraction());
    if (!this.#settings.keepsOrder && !isOfClient) return delayMs;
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
    this.#ended({ from, to, sentMs, arrivedMs: isTaken ? nowMs : undefined, message });
    // Two services would otherwise send each other errors without end.
    if (service === undefined || this.#services.has(message.src)) return;
    const request = exactBody(message, (digits) => rawJson(digits));
    const response: Body = { ...service(message.src, request), in_reply_to: request['msg_id'] };
    this.send(to, messageOf(to, message.src, response));
  }

  #ended(transit: Transit): void {
    if (transit.arrivedMs === undefined) this.#counts.dropped++;
    else if (this.#settings.echoed.has('recv')) this.#options.echo(`recv ${transit.message.line}`);
    this.#options.onTransit?.(transit);
  }
}

const { rawJSON: rawJson } = JSON as unknown as { readonly rawJSON: (text: string) => unknown };
