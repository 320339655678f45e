/**
 * Probes a link (the proxy through which one host reaches another): opens a connection through it
 * to find out what gets through in each direction. The node in what follows is a demo program, or
 * the responder that stands in for a server (`responder.ts`).
 *
 * The backward direction, from the node to the prober, is proved by the greeting that the node
 * sends on accepting. The forward direction is proved by the response to a request. A response
 * needs both directions, so while backward is silent, forward cannot be observed and counts as
 * silent too. So a link that is cut in one direction, A→B, gives:
 *
 *   probe of A→B: forward silent, backward open (B's greeting comes, what we ask is swallowed);
 *   probe of B→A: forward silent, backward silent (A's greeting is swallowed, because it goes from
 *   A to B).
 *
 * Toxiproxy accepts first and dials later: a connection that is closed before a byte arrived had no
 * node behind it, and counts as refused, like one that was not accepted. If a fault slices the
 * greeting, its first slice counts.
 */
import type { Link } from '../../core/model/ids.ts';
import type { LinkProbe, ProbeResult } from '../../core/seams/runtime.ts';
import { realSurroundings, type Surroundings } from '../../core/seams/surroundings.ts';
import type { Address, ProbeScript } from '../../core/seams/system.ts';

/** Connects to links and nodes from a network in which their addresses are reachable. */
export interface Prober {
  /** Probes the link whose proxy listens at the address. */
  probe(link: Link, address: Address, timeoutMs: number, bytesMin?: number): Promise<LinkProbe>;
  /**
   * Whether the server itself accepts a connection; the address must not be a proxy's, because a
   * proxy accepts by itself.
   */
  accepts(address: Address, timeoutMs: number): Promise<boolean>;
}

/** Returns the request to which the receiver of a link will respond. */
export type ProbeScripts = (link: Link) => ProbeScript;

/** A prober that connects from this process. */
export const proberFor = (scripts: ProbeScripts): Prober => ({
  probe: (link, address, timeoutMs, bytesMin) =>
    probeLink(link, address, scriptFor(scripts, link, bytesMin), timeoutMs),
  accepts: acceptsConnection,
});

/**
 * The link's probe script: whether the server speaks first (`greets`), and the request (`ask`). The
 * request is repeated until it has at least `bytesMin` bytes.
 */
export function scriptFor(scripts: ProbeScripts, link: Link, bytesMin = 0): ProbeScript {
  const { greets, ask } = scripts(link);
  const times = Math.max(1, Math.ceil(bytesMin / ask.length));
  return { greets, ask: Buffer.concat(Array(times).fill(ask)) };
}

/**
 * Waits for the greeting, and then for the response, at most `timeoutMs` each. Never rejects
 * because of the link's state.
 */
export function probeLink(
  link: Link,
  address: Address,
  script: ProbeScript,
  timeoutMs: number,
  surroundings: Surroundings = realSurroundings,
): Promise<LinkProbe> {
  return new Promise((resolve) => {
    const socket = surroundings.connect(address);
    let connected = false;
    let greeted = false;
    let sentMs: number | undefined;

    /** Ends the probe; `unseen` is the result for each direction that is not known to be open. */
    function finish(unseen: ProbeResult, responded = false): void {
      socket.destroy();
      const roundTrip =
        responded && sentMs !== undefined ? { roundTripMs: surroundings.now() - sentMs } : {};
      resolve({
        link,
        forward: responded ? 'open' : unseen,
        backward: responded || greeted ? 'open' : unseen,
        ...roundTrip,
        ...(!connected && { unconnected: true }),
      });
    }

    function sendRequest(): void {
      sentMs = surroundings.now();
      socket.write(script.ask);
      socket.setTimeout(timeoutMs);
    }

    socket.setTimeout(timeoutMs);
    socket.on('timeout', () => finish('silent'));
    socket.on('connect', () => {
      connected = true;
      if (!script.greets) sendRequest();
    });
    socket.on('data', () => {
      if (sentMs !== undefined) return finish('open', true);
      greeted = true;
      sendRequest();
    });
    socket.on('end', () => finish(greeted ? 'reset' : 'refused'));
    socket.on('error', () => finish(connected ? 'reset' : 'refused'));
  });
}

/** Whether a connection to the address is accepted in time. */
export function acceptsConnection(address: Address, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = realSurroundings.connect(address);
    const finish = (accepted: boolean) => {
      socket.destroy();
      resolve(accepted);
    };
    socket.setTimeout(timeoutMs);
    socket.on('timeout', () => finish(false));
    socket.on('connect', () => finish(true));
    socket.on('error', () => finish(false));
  });
}
