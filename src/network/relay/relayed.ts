/**
 * The controller's client of the relay, which may run in another process or in a container. It
 * opens the routes, and converts times between the two clocks.
 */
import { clockOffsetNs } from '../../core/clock-offset.ts';
import { messageOf, usageError } from '../../core/errors.ts';
import { remote } from '../../core/host/rpc.ts';
import { type HostPair, type Link, linkName } from '../../core/model/ids.ts';
import type { LostReply } from '../../core/faults/lost-replies.ts';
import type { Connections } from '../../core/seams/connections.ts';
import type { Errors } from '../../core/seams/errors.ts';
import type { LinkStalls } from '../../core/seams/stalls.ts';
import type { StatementScheduler } from '../../core/seams/statement-scheduler.ts';
import type { Replies } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import type { Wire } from '../../core/seams/wire.ts';
import type { ProbeScripts } from '../links/probe.ts';
import type { RelayApi } from './relay.ts';
import type { TlsFailure } from './tls-failures.ts';

export interface RelayOptions {
  readonly api: RelayApi;
  /** By link, what dsp's test connections (probes) send. The relay exempts those from faults. */
  readonly scripts: ProbeScripts;
  readonly seed: string;
  /** Whether the relay reads the protocols on the links. */
  readonly reads: boolean;
  /** Selects the links on which the relay terminates MySQL's TLS. */
  readonly decrypts?: ((link: Link) => boolean) | undefined;
  /** Names the protocol of a link on which it is not to be detected. */
  readonly protocolOf?: ((link: Link) => string | undefined) | undefined;
  /** Called if the relay does not start. Absent if the run cannot do without it. */
  readonly onFailure?: ((error: unknown) => undefined) | undefined;
}

export interface Relayed {
  readonly replies: Replies;
  readonly connections: Connections;
  readonly errors: Errors;
  readonly wire: Wire;
  readonly stalls: LinkStalls;
  readonly scheduler: StatementScheduler;
  /** Stops listening for the link, or listens again, as its proxies do. */
  setRefused(link: HostPair, isRefused: boolean): Promise<void>;
  refuses(link: HostPair): boolean;
}

/** Makes the relay listen at each `listen`, and continue connections to `proxy`. */
export async function openRoutes(
  { api, scripts, seed, reads, decrypts, protocolOf }: RelayOptions,
  ports: readonly { readonly link: Link; readonly listen: Address; readonly proxy: Address }[],
): Promise<Relayed> {
  const probeOf = (link: Link): string => Buffer.from(scripts(link).ask).toString('base64');
  const routes = ports.map((port) => ({
    ...port,
    probe: probeOf(port.link),
    decrypts: decrypts?.(port.link) ?? false,
    protocol: protocolOf?.(port.link),
  }));
  await api.open(routes, seed, reads);
  // Adding this offset converts the relay's times to ours. The clocks differ only if it runs in a
  // container.
  const offsetNs = await clockOffsetNs(() => api.nowNs());
  const refused = new Map<string, boolean>();
  return {
    async setRefused(link, isRefused) {
      await api.setRefused(link, isRefused);
      refused.set(linkName(link), isRefused);
    },
    refuses: (link) => refused.get(linkName(link)) === true,
    connections: api,
    errors: api,
    stalls: api,
    scheduler: remote<StatementScheduler>(({ method, args }) =>
      // Convert the run's start time, the first argument of `begin`, to the relay's clock. The
      // scheduler receives no other point in time.
      api.scheduler({
        method,
        args: method === 'begin' ? args.with(0, Number(args[0]) - offsetNs) : args,
      }),
    ),
    wire: {
      record: (isOn) => api.record(isOn),
      hold: (share, msMax) => api.hold(share, msMax),
      take: async () => ({ ...(await api.take()), offsetNs }),
      async requireDecrypted(cause) {
        // If the relay has exited, that is reported elsewhere, and must not hide `cause`.
        const [failure] = await api.tlsFailures().catch(() => []);
        if (failure !== undefined) throw cannotDecrypt(failure, cause);
      },
    },
    replies: {
      lose: (links, fault) => api.lose(links, fault),
      lostCount: () => api.lostCount(),
      async heal() {
        const { count, listed } = await api.heal();
        return { count, listed: listed.map((each) => shifted(each, offsetNs)) };
      },
    },
  };
}

function cannotDecrypt({ link: { from, to }, reason }: TlsFailure, cause: unknown): Error {
  const effect = cause === undefined ? '' : `. Then ${messageOf(cause)}`;
  return usageError(
    `dsp explore reads the link ${from} → ${to} with its own TLS certificate, and that failed: ${reason}${effect}`,
    `for this test, let ${from} connect without verifying the server and without a client certificate, for example with sslMode=REQUIRED`,
    cause,
  );
}

const shifted = (reply: LostReply, offsetNs: number): LostReply => ({
  ...reply,
  atNs: reply.atNs + offsetNs,
});
