/**
 * Helpers for the checks that find leftovers, damage that outlasts a fault: a snapshot of the
 * network links with the roles (kinds of process) at their ends, and polling of it.
 */
import { redactExchange } from '../../../wire/redact-exchange.ts';
import type { LinkActivity } from '../../../core/seams/activity.ts';
import type { Cluster } from '../../../core/seams/runtime.ts';
import { nsPerMs, sleep } from '../../../core/time.ts';
import { briefOf } from '../../../wire/brief.ts';

export interface WatchContext {
  readonly cluster: Pick<Cluster, 'clock' | 'topology' | 'links'>;
  /** Damage is a leftover if it lasts this long. */
  readonly boundSeconds: number;
  /** Sends many actions at once, and resolves when all have completed. */
  readonly burst: () => Promise<void>;
  readonly signal: AbortSignal;
}

export interface LinkView extends LinkActivity {
  readonly roles: { readonly from: string; readonly to: string };
  /** Identifies the pair of roles, so it is the same for all links between their instances. */
  readonly route: string;
}

export async function viewLinks({ cluster }: WatchContext): Promise<LinkView[]> {
  const roleOf = (host: string): string =>
    cluster.topology.roles.find(({ nodes }) => nodes.some((node) => node === host))?.name ?? host;
  return ((await cluster.links.connections?.activity()) ?? []).map((link) => {
    const roles = { from: roleOf(link.from), to: roleOf(link.to) };
    return Object.assign(link, { roles, route: `${roles.from} ${roles.to}` });
  });
}

export const pause = ({ cluster, signal }: WatchContext, ms: number): Promise<void> =>
  sleep(cluster.clock, ms * nsPerMs, signal);

/** Polls the links until `isDone` returns true. Returns false if `limitMs` pass first. */
export async function watchUntil(
  context: WatchContext,
  limitMs: number,
  isDone: (links: readonly LinkView[], elapsedMs: number) => boolean,
): Promise<boolean> {
  const { clock } = context.cluster;
  for (const startNs = clock.now(); ;) {
    const elapsedMs = (clock.now() - startNs) / nsPerMs;
    if (isDone(await viewLinks(context), elapsedMs)) return true;
    if (elapsedMs >= limitMs) return false;
    await pause(context, elapsedMs < 1000 ? 20 : 100);
  }
}

/** Formats a request for a message. It redacts first, since a shortened secret would be missed. */
export function formatRequest({ protocol = 'redis' }: LinkView, text: string): string {
  const redacted = redactExchange({ protocol, text, parameters: [] }).text;
  return `\`${/^[PS]?SUBSCRIBE /.test(text) ? redacted : briefOf(protocol, redacted)}\``;
}

export const sumBy = <T>(all: readonly T[], count: (each: T) => number): number =>
  all.reduce((sum, each) => sum + count(each), 0);
