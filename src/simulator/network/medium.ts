/**
 * The interfaces through which connections, datagrams and processes use the simulated network. They
 * are separate from `network.ts` to avoid an import cycle.
 */
import type { Connection, ConnectionEvents } from '../../../nodes/sdk/network.ts';
import type { Link } from '../../core/model/ids.ts';
import type { Chunk, Tap, TapObserver } from '../../network/wire/tap.ts';
import type { LateMessages } from '../../network/relay/late-messages.ts';
import type { Delivery } from '../../runtimes/delivery.ts';
import type { VirtualTime } from '../clock/virtual-time.ts';
import type { SimulatedHostId, SimulatedLink } from './link.ts';

/** A process that owns listeners and connections: a node's, a client's or the controller's. */
export interface NetworkProcess {
  readonly host: SimulatedHostId;
  /** Its connections are not traffic of the system. */
  readonly isProbe?: boolean;
  /**
   * Runs a callback in the process: at once, or when the process is resumed; never after its end.
   */
  run(callback: () => void): void;
}

export interface Listener {
  readonly process: NetworkProcess;
  /** Refuses connections from other hosts. */
  readonly isLocal: boolean;
  accept(connection: NetworkConnection, from: SimulatedHostId): ConnectionEvents;
}

export interface NetworkConnection extends Connection {
  /** The port of the end that has opened the connection. */
  readonly diallerPort: number;
  readonly process: NetworkProcess;
  /** Carries the frames sent from this end. */
  readonly link: SimulatedLink;
  /**
   * Called on the dialling end when a tap has removed bytes from a request (`chunk` is set) or from
   * a reply.
   */
  onTapped?: (removedBytes: number, chunk?: Chunk) => void;
}

export type ConnectionTap = Pick<Tap, 'isBroken' | 'fromSender' | 'deliver' | 'fromReceiver'>;

/** The part of `SimulatedNetwork` that carries frames. */
export interface Medium {
  readonly time: VirtualTime;
  readonly onDelivery: ((delivery: Delivery) => void) | undefined;
  readonly sharesFrames: boolean;
  readonly late: LateMessages;
  readonly activity: TapObserver;
  readonly gone: ReadonlySet<SimulatedHostId>;
  messages: number;
  tapOf(link: Link, reset: () => void): ConnectionTap | undefined;
  link(from: SimulatedHostId, to: SimulatedHostId): SimulatedLink;
}
