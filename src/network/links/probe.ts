/**
 * A probe: a connection through a link that shows what gets through, each way.
 *
 * The backward direction, from the node to the prober, is proved by the greeting that the node
 * sends on accepting. The forward direction is proved by the answer to a request. An answer needs
 * both directions, so while backward is silent, forward cannot be observed and counts as silent
 * too. So a link that is cut in one direction, A→B, gives:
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

/** Connects to links and nodes from a place that can reach their addresses. */
export interface Prober {
  /** Probes the link whose proxy listens at the address. */
  probe(link: Link, address: Address, timeoutMs: number, bytesMin?: number): Promise<LinkProbe>;
  /**
   * Whether the server itself accepts a connection; the address must not be a proxy's, because a
   * proxy accepts by itself.
   */
  accepts(address: Address, timeoutMs: number): Promise<boolean>;
}

/** The request that the receiver of a link answers. */
export type ProbeScripts = (link: Link) => ProbeScript;

/** A prober that connects from this process. */
export const proberFor = (scripts: ProbeScripts): Prober => ({
  probe: (link, address, timeoutMs, bytesMin) =>
    probeLink(link, address, scriptFor(scripts, link, bytesMin), timeoutMs),
  accepts: acceptsConnection,
});

/** The link's script, with its request repeated up to `bytesMin` bytes. */
export function scriptFor(scripts: ProbeScripts, link: Link, bytesMin = 0): ProbeScript {
  const { greets, ask } = scripts(link);
  const times = Math.max(1, Math.ceil(bytesMin / ask.length));
  return { greets, ask: Buffer.concat(Array(times).fill(ask)) };
}

/**
 * Waits for the greeting, and then for the answer, at most `timeoutMs` each. Never rejects because
 * of the link's state.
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
    let askedMs: number | undefined;

    /** Ends the probe; `unseen` is the result for each direction that is not known to be open. */
    function finish(unseen: ProbeResult, answered = false): void {
      socket.destroy();
      const roundTrip =
        answered && askedMs !== undefined ? { roundTripMs: surroundings.now() - askedMs } : {};
      resolve({
        link,
        forward: answered ? 'open' : unseen,
        backward: answered || greeted ? 'open' : unseen,
        ...roundTrip,
        ...(!connected && { unconnected: true }),
      });
    }

    function ask(): void {
      askedMs = surroundings.now();
      socket.write(script.ask);
      socket.setTimeout(timeoutMs);
    }

    socket.setTimeout(timeoutMs);
    socket.on('timeout', () => finish('silent'));
    socket.on('connect', () => {
      connected = true;
      if (!script.greets) ask();
    });
    socket.on('data', () => {
      if (askedMs !== undefined) return finish('open', true);
      greeted = true;
      ask();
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
