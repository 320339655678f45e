/**
 * The interfaces through which connections, datagrams and processes use the simulated network. They
 * are separate from `network.ts` to avoid an import cycle.
 */
import type { Connection, ConnectionEvents } from '../../../nodes/sdk/network.ts';
import type { Link } from '../../core/model/ids.ts';
import type { TrafficLog } from '../../core/model/traffic-log.ts';
import type { Chunk, Tap, TapObserver } from '../../wire/taps/tap.ts';
import type { LateMessages } from '../../network/relay/late-messages.ts';
import type { Delivery } from '../../runtimes/delivery.ts';
import type { VirtualTime } from '../clock/virtual-time.ts';
import type { SimulatedHostId, SimulatedLink } from './link.ts';

/** A process that owns listeners and connections: a node's, a client's or the controller's. */
export interface NetworkProcess {
  readonly host: SimulatedHostId;
  /** True if the process only tests links for dsp. Its connections do not count as traffic. */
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
   * Called on the dialling end when a tap has removed bytes from a request (`chunk` holds the
   * parsed request then) or from a reply.
   */
  onTapped?: (removedBytes: number, chunk?: Chunk) => void;
}

/** A tap parses the protocol of one connection, and may lose a reply or inject an error. */
export type ConnectionTap = Pick<Tap, 'isBroken' | 'fromSender' | 'deliver' | 'fromReceiver'>;

/** The part of `SimulatedNetwork` that carries frames, which are JSON messages or writes. */
export interface Medium {
  readonly time: VirtualTime;
  readonly traffic: TrafficLog;
  /** Called once for each frame, when it arrives or is lost. */
  readonly onDelivery: ((delivery: Delivery) => void) | undefined;
  /** Whether a node's frame is delivered as the object that was sent, instead of a copy. */
  readonly sharesFrames: boolean;
  /** The state of the fault that delays messages. */
  readonly late: LateMessages;
  /** Observes the requests that the taps parse. */
  readonly activity: TapObserver;
  /** The hosts that have vanished without closing their connections. */
  readonly gone: ReadonlySet<SimulatedHostId>;
  /** How many frames and datagrams nodes have sent to each other. */
  messages: number;
  /** Creates the tap for a new connection, if it needs one. `reset` resets that connection. */
  tapOf(link: Link, reset: (isOrderly?: boolean) => void): ConnectionTap | undefined;
  link(from: SimulatedHostId, to: SimulatedHostId): SimulatedLink;
}
