/** Implements link faults and probes (the runtime's `Links` interface) on the simulated network. */
import type { Link } from '../../core/model/ids.ts';
import type { LinkProbe, Links, ProbeResult } from '../../core/seams/runtime.ts';
import { probeReplyFrame, probeFrame } from '../../../nodes/sdk/wire.ts';
import { hostPairsOf } from '../../core/model/topology.ts';
import type { Simulation } from '../simulation.ts';

export function simulatedLinks(simulation: Simulation, all: readonly Link[]): Links {
  const { network } = simulation;
  return {
    all,
    install: async ({ from, to }, fault) => network.install(from, to, fault),
    heal: async ({ from, to }, kinds) => network.heal(from, to, kinds),
    async healAll(kinds) {
      for (const { from, to } of hostPairsOf(all)) network.heal(from, to, kinds);
    },
    probe: (link, timeoutMs, bytesMin) => probe(simulation, link, timeoutMs, bytesMin),
    closedPorts: async () => [],
    wasUsed: async ({ from, to }) => network.link(from, to).wasUsed,
  };
}

/**
 * Tests both directions of a link, like `src/network/links/probe.ts`. It connects and waits for the
 * welcome frame that a node sends first, which proves the backward direction. It then sends a probe
 * of at least `bytesMin` bytes, whose reply proves the forward direction. Each wait lasts at most
 * `timeoutMs`.
 */
function probe(
  simulation: Simulation,
  link: Link,
  timeoutMs: number,
  bytesMin = 0,
): Promise<LinkProbe> {
  const prober = simulation.clientEnv(link.to, link.from, true);
  return new Promise((resolve) => {
    let isWelcomed = false;
    let probeSentMs = 0;
    /** Ends the probe. A direction that has not been proved open gets the result `failure`. */
    const finish = (failure: ProbeResult, hasReply = false): void => {
      cancel();
      connection.close();
      const forward = hasReply ? 'open' : failure;
      const backward = hasReply || isWelcomed ? 'open' : failure;
      const roundTrip = hasReply ? { roundTripMs: simulation.time.nowMs - probeSentMs } : {};
      resolve({ link, forward, backward, ...roundTrip });
    };
    const timedOut = (): void => finish('silent');
    let cancel = prober.after(timeoutMs, timedOut);
    const connection = prober.dial({
      opened: () => {},
      frame({ kind }) {
        if (kind === probeReplyFrame.kind) return finish('open', true);
        if (isWelcomed) return;
        isWelcomed = true;
        probeSentMs = simulation.time.nowMs;
        connection.send({ ...probeFrame, ...paddingOf(bytesMin) });
        cancel();
        cancel = prober.after(timeoutMs, timedOut);
      },
      closed: () => finish(isWelcomed ? 'reset' : 'refused'),
    });
  });
}

/**
 * Pads the probe with `bytes` bytes. One large frame is cheaper to simulate than many small ones,
 * and takes as long.
 */
const paddingOf = (bytes: number): object => (bytes === 0 ? {} : { padding: 'x'.repeat(bytes) });
