/**
 * Decides which requests fail, and counts them, for two faults. `error-reply` fails a random share
 * of the requests on some links. `failover` makes the connections that existed when it began behave
 * as if their server had become a read-only replica (was demoted).
 */
import { type Link, linkName } from '../../core/model/ids.ts';
import type { ServerErrorCode } from '../protocols/protocol.ts';
import { isServiceCall, protocolNamed } from '../protocols/registry.ts';
import {
  type ErrorFamily,
  type ErrorFault,
  errorMoments,
  type Errors,
  errorStatuses,
  type KeptConnection,
} from '../../core/seams/errors.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { ErrorDecision, OpenExchange, Policy } from './policy.ts';

interface ErrorWorld {
  /** A random number from 0 up to 1, for a request that arrives on the link now. */
  fraction(link: Link): number;
  /** The number of the newest connection. */
  lastConnection(): number;
}

export function errorPolicy(world: ErrorWorld): { policy: Policy; errors: Errors } {
  let fault: ErrorFault = { share: 0 };
  let failing = new Set<string>();
  /** By link, the number of the last connection to the old primary. */
  const demoted = new Map<string, number>();
  const counts: Record<ErrorFamily, Record<string, number>> = { 'error-reply': {}, failover: {} };
  const refusals = new Refusals();
  const isDemoted = (link: Link, connection: number): boolean =>
    demoted.size > 0 && connection <= (demoted.get(linkName(link)) ?? -1);
  const isFailing = (link: Link): boolean => failing.size > 0 && failing.has(linkName(link));

  function decide(by: ErrorFamily, code: ErrorDecision['code'], isAfter = false): ErrorDecision {
    const familyCounts = counts[by];
    const name = isAfter ? `${code} after` : code;
    return {
      by,
      code,
      isAfter,
      injected: () => void (familyCounts[name] = (familyCounts[name] ?? 0) + 1),
    };
  }

  // Each status is injected before or after the server does the work, but 429 only before.
  const httpErrors = ({ statuses = errorStatuses, moments = errorMoments }: ErrorFault) =>
    statuses.flatMap((status) =>
      moments
        .filter((moment) => status !== 429 || moment === 'before')
        .map((moment) => decide('error-reply', `${status}`, moment === 'after')),
    );

  function error(link: Link, request: OpenExchange, conflicts: () => readonly ServerErrorCode[]) {
    const { protocol, connection, text } = request.exchange;
    if (!isServiceCall(protocol) && isDemoted(link, connection)) {
      // Asked for its role, the real server would claim to be the primary. So that connection is
      // reset, which a failover may also do.
      const { readOnlyErrorOf, asksForRole } = protocolNamed(protocol!).errors!;
      const code = readOnlyErrorOf?.(request) ?? (asksForRole?.(text) ? 'reset' : undefined);
      if (code === undefined) return undefined;
      refusals.add(link, request);
      return decide('failover', code);
    }
    // One draw decides twice. Scaled by the share, a value below 1 fails the request and picks its
    // error.
    const fraction = isFailing(link) ? world.fraction(link) / fault.share : 1;
    if (fraction >= 1) return undefined;
    const possible = isServiceCall(protocol)
      ? httpErrors(fault)
      : conflicts().map((code) => decide('error-reply', code));
    return possible[Math.floor(fraction * possible.length)];
  }

  return {
    policy: { mayFail: (link, number) => isFailing(link) || isDemoted(link, number), error },
    errors: {
      async failRequests(links, newFault) {
        fault = newFault;
        failing = new Set(links.map(linkName));
        if (links.length > 0) counts['error-reply'] = {};
      },
      async demote(links) {
        for (const link of links) demoted.set(linkName(link), world.lastConnection());
        counts.failover = {};
      },
      keptConnection: async () => refusals.longest,
      injectedErrors: async (family) => ({ ...counts[family] }),
    },
  };
}

/** Finds the connection that a service kept using longest after a failover, despite errors. */
class Refusals {
  longest: KeptConnection | undefined;
  readonly #byConnection = new Map<number, { readonly firstNs: number; count: number }>();

  add({ from, to }: Link, { exchange: { connection, arrivedNs } }: OpenExchange): void {
    const record = this.#byConnection.get(connection) ?? { firstNs: arrivedNs, count: 0 };
    this.#byConnection.set(connection, record);
    const seconds = (arrivedNs - record.firstNs) / nsPerSecond;
    const refusals = ++record.count;
    if (seconds > (this.longest?.seconds ?? 0)) this.longest = { from, to, seconds, refusals };
  }
}
