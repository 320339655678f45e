/**
 * The host of an unmodified Node.js program in the simulator: everything outside itself that the
 * program can reach. Its own `node:net`, `node:http`, timers, `Date` and so on are built on this.
 *
 * Programs of the cluster's nodes and the clients' code of a `dsp.config.ts` run on such hosts.
 */
import type { DialEvents } from '../../../nodes/sdk/network.ts';
import type { Random } from '../../core/random.ts';
import type { Rules } from '../../core/model/rules.ts';
import type { Cancel } from '../../core/time.ts';
import type { SimulatedDisk } from '../../runtimes/disks/model/disk.ts';
import type { SimulatedHostId } from '../network/link.ts';
import type { Datagram } from '../network/datagrams.ts';
import type { Listener, NetworkConnection } from '../network/medium.ts';
import type { Handles } from './handles.ts';

export interface NodeJsHost {
  readonly id: SimulatedHostId;
  readonly random: Random;
  readonly network: HostNetwork;
  readonly rules: Rules;
  /** Undefined if the program uses the real files. */
  readonly disk?: SimulatedDisk;
  /** The longest time that a file call waits for a thread. Undefined for the default. */
  readonly fileDelayMs?: number | undefined;
  /** The date according to this host. */
  wallNow(): number;
  /** Milliseconds since an arbitrary moment; never goes back. */
  monotonicNow(): number;
  /** Calls back once, never before it returns. `owner` is the timer or socket that waits. */
  after(delayMs: number, callback: () => void, owner?: object): Cancel;
  /** Absent for code that does not end by itself, such as that of clients. */
  readonly handles?: Handles;
  /** Delays everything else in the program by this time: for synchronous calls that take long. */
  occupy?(durationMs: number): void;
  /** Whether such time has yet to pass. */
  isBusy?(): boolean;
  /**
   * Stops virtual time until the promise settles: for work of Node.js that real threads do. Results
   * arrive in the order of the calls.
   */
  await<T>(work: Promise<T>): Promise<T>;
  /**
   * Ends the run, because the program calls something that is not simulated, and throws: `what`
   * names the call.
   */
  refuse(what: string): never;
}

export interface HostNetwork {
  readonly datagrams: HostDatagrams;
  /** The share of reads that get only a part of what has arrived. */
  readonly splitShare: number;
  /**
   * Returns a function that closes the port. If `isLocal`, as for 127.0.0.1, other hosts are
   * refused.
   */
  listen(port: number, accept: Listener['accept'], isLocal?: boolean): () => void;
  dial(to: SimulatedHostId, port: number, events: DialEvents): NetworkConnection;
  isListening(port: number): boolean;
  /** The host with this name or address; undefined if there is none in the simulation. */
  resolve(name: string): SimulatedHostId | undefined;
  addressOf(host: SimulatedHostId): string;
}

/** What a program is refused that connects to a host which is not in the simulation. */
export const outside = (name: string): string => `a connection out of the cluster, to ${name},`;

export interface HostDatagrams {
  /** Returns a function that closes the port. */
  bind(port: number, receive: (datagram: Datagram) => void): () => void;
  isBound(port: number): boolean;
  /** Sends to this host, or to all members of the cluster if `to` is a group's address. */
  send(
    bytes: Uint8Array,
    fromPort: number,
    to: SimulatedHostId | { group: string },
    port: number,
  ): void;
}
