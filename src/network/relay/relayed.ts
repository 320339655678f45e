/** The controller's side of the relay, wherever that runs. */
import type { HostPair, Link } from '../../core/model/ids.ts';
import type { LostReply } from '../../core/faults/lost-replies.ts';
import type { Connections, LateTotals } from '../../core/seams/connections.ts';
import type { Replies } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { trueTimeNow } from '../../core/time.ts';
import type { ProbeScripts } from '../links/probe.ts';
import type { CallRelay, Stopped } from './relay.ts';

export interface RelayOptions {
  readonly call: CallRelay;
  readonly scripts: ProbeScripts;
  readonly seed: string;
}

export interface Relayed {
  readonly replies: Replies;
  readonly connections: Connections;
  /** Stops listening for the link, or listens again, as its proxies do. */
  setRefused(link: HostPair, isRefused: boolean): Promise<void>;
}

/** Makes the relay listen at each `listen`, and continue connections to `proxy`. */
export async function openRoutes(
  { call, scripts, seed }: RelayOptions,
  ports: readonly { readonly link: Link; readonly listen: Address; readonly proxy: Address }[],
): Promise<Relayed> {
  const probeOf = (link: Link): string => Buffer.from(scripts(link).ask).toString('base64');
  const routes = ports.map((port) => ({ ...port, probe: probeOf(port.link) }));
  await call({ do: 'open', routes, seed });
  return {
    setRefused: async (link, isRefused) => void (await call({ do: 'refuse', link, isRefused })),
    connections: {
      delay: async (pairs, delayMs) => void (await call({ do: 'delay', pairs, delayMs })),
      lateCount: async () => (await call({ do: 'count-late' })) as number,
      stopDelaying: async () => (await call({ do: 'stop-late' })) as LateTotals,
      vanish: async (node, staysHalfOpen) =>
        (await call({ do: 'vanish', node, staysHalfOpen })) as number,
      reappear: async () => (await call({ do: 'reappear' })) as number,
      messageCount: async () => (await call({ do: 'count-messages' })) as number,
    },
    replies: {
      lose: async (links, fault) => void (await call({ do: 'start', links, fault })),
      lostCount: async () => (await call({ do: 'count' })) as number,
      async heal() {
        const beforeNs = trueTimeNow();
        const { count, listed, nowNs } = (await call({ do: 'stop' })) as Stopped;
        const afterNs = trueTimeNow();
        // The relay has this host's clock, unless Docker runs it in a virtual machine.
        const isSameClock = beforeNs <= nowNs && nowNs <= afterNs;
        const offsetNs = isSameClock ? 0 : Math.round((beforeNs + afterNs) / 2 - nowNs);
        return { count, listed: listed.map((each) => later(each, offsetNs)) };
      },
    },
  };
}

const later = (reply: LostReply, byNs: number): LostReply => ({
  ...reply,
  atNs: reply.atNs + byNs,
});
