/** The controller's side of the relay, wherever that runs. */
import type { HostPair, Link } from '../../core/model/ids.ts';
import type { LostReply } from '../../core/faults/lost-replies.ts';
import type { Connections } from '../../core/seams/connections.ts';
import type { Replies } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { trueTimeNow } from '../../core/time.ts';
import type { ProbeScripts } from '../links/probe.ts';
import type { RelayApi } from './relay.ts';

export interface RelayOptions {
  readonly api: RelayApi;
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
  { api, scripts, seed }: RelayOptions,
  ports: readonly { readonly link: Link; readonly listen: Address; readonly proxy: Address }[],
): Promise<Relayed> {
  const probeOf = (link: Link): string => Buffer.from(scripts(link).ask).toString('base64');
  const routes = ports.map((port) => ({ ...port, probe: probeOf(port.link) }));
  await api.open(routes, seed);
  return {
    setRefused: (link, isRefused) => api.setRefused(link, isRefused),
    connections: api,
    replies: {
      lose: (links, fault) => api.lose(links, fault),
      lostCount: () => api.lostCount(),
      async heal() {
        const beforeNs = trueTimeNow();
        const { count, listed, nowNs } = await api.heal();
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
