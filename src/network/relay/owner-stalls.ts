/**
 * Holds the owner of a lease in the middle of its critical section, until another owner has had the
 * lease.
 *
 * The wire does not show which request of a node a statement belongs to. So a write is held while
 * its node has leases, and these are the suspects. A lease that is freed meanwhile was not the
 * writer's. If none remains, the write goes on, and the next one is tried.
 */
import { type Link, linkName } from '../../core/model/ids.ts';
import type { StalledOwners, Takeover } from '../../core/seams/stalls.ts';
import { nsPerMs } from '../../core/time.ts';
import {
  type ObservedLease,
  leaseCommandIn,
  type LeaseListener,
  leaseName,
} from '../../wire/taps/leases.ts';
import type { OpenExchange, Policy } from '../../wire/taps/policy.ts';

/** A write to another server that follows a read does the most harm. Later, others will do. */
const writePatienceMs = 300;
/** How long after the lease's end a successor may come, and how long it then has for its work. */
const successorPatienceMs = 2000;
const successorWorkMs = 1000;

interface Ownership {
  readonly lease: ObservedLease;
  readonly endsNs: number;
  hasRead: boolean;
}

interface Stall extends PromiseWithResolvers<void> {
  readonly node: string;
  /** By name, the leases that the held request may be working under. */
  readonly suspects: Map<string, Ownership>;
  successor?: ObservedLease;
}

export interface StallTimers {
  now(): number;
  after(delayMs: number, act: () => void): void;
}

export class OwnerStalls implements Policy, LeaseListener {
  readonly #timers: StallTimers;
  #links: ReadonlySet<string> = new Set();
  #holdable: ReadonlySet<string> = new Set();
  #leaseMsMax = 0;
  /** By name. An older lease is not among them, since its owner may have been killed. */
  readonly #owned = new Map<string, Ownership>();
  #firstWriteNs: number | undefined;
  #writesElsewhere = false;
  #stall: Stall | undefined;
  #totals = { granted: 0, held: 0, takeovers: [] as Takeover[] };

  constructor(timers: StallTimers) {
    this.#timers = timers;
  }

  get totals(): StalledOwners {
    return this.#totals;
  }

  get isActive(): boolean {
    return this.#links.size > 0;
  }

  start(links: readonly Link[], leaseMsMax: number, holdable: readonly Link[]): void {
    this.stop();
    this.#links = new Set(links.map(linkName));
    this.#holdable = new Set(holdable.map(linkName));
    this.#leaseMsMax = leaseMsMax;
    this.#totals = { granted: 0, held: 0, takeovers: [] };
  }

  stop(): void {
    this.#links = new Set();
    this.#owned.clear();
    this.#firstWriteNs = undefined;
    this.#writesElsewhere = false;
    this.#resume(this.#stall);
  }

  granted(lease: ObservedLease): void {
    this.#owned.delete(lease.name);
    this.#noteSuccessor(lease);
    if (!this.#links.has(linkName(lease.link)) || lease.ms > this.#leaseMsMax) return;
    this.#totals.granted += 1;
    const endsNs = this.#timers.now() + lease.ms * nsPerMs;
    if (lease.isShared) this.#owned.set(lease.name, { lease, endsNs, hasRead: false });
  }

  freed(lease: ObservedLease): void {
    this.#owned.delete(lease.name);
    const stall = this.#stall;
    if (stall === undefined) return;
    stall.suspects.delete(lease.name);
    if (stall.successor ? stall.successor === lease : stall.suspects.size === 0)
      this.#resume(stall);
  }

  stall(link: Link, request: OpenExchange | undefined): Promise<void> | undefined {
    if (!this.isActive) return undefined;
    if (this.#stall !== undefined)
      return request && renews(this.#stall, link, request) ? this.#stall.promise : undefined;
    const owned = this.#ownedBy(link.from);
    if (owned.length === 0 || (request && leaseCommandIn(request.exchange))) return undefined;
    const hasRead = owned.some((each) => each.hasRead);
    // On a link that dsp cannot read, the first message is taken for the read.
    const kind = request?.access.kind ?? (hasRead ? 'write' : 'read');
    if (kind === 'read') for (const each of owned) each.hasRead = true;
    if (kind !== 'write' || !this.#holdable.has(linkName(link))) return undefined;
    const nowNs = this.#timers.now();
    this.#firstWriteNs ??= nowNs;
    // Requests often share one connection to the leases' server. A write on it would hold back the
    // releases of owners that have finished, and their leases would expire without any effect.
    const isElsewhere = owned.every(({ lease }) => lease.link.to !== link.to);
    this.#writesElsewhere ||= isElsewhere;
    if (this.#writesElsewhere && !isElsewhere) return undefined;
    const isPatient = nowNs - this.#firstWriteNs < writePatienceMs * nsPerMs;
    if (isPatient && !(hasRead && isElsewhere)) return undefined;
    return this.#begin(link.from, owned);
  }

  #ownedBy(node: string): Ownership[] {
    const nowNs = this.#timers.now();
    for (const [name, { endsNs }] of this.#owned) if (endsNs <= nowNs) this.#owned.delete(name);
    return [...this.#owned.values()].filter(({ lease }) => lease.link.from === node);
  }

  #begin(node: string, owned: readonly Ownership[]): Promise<void> {
    const suspects = new Map(owned.map((each) => [each.lease.name, each]));
    const stall: Stall = { ...Promise.withResolvers<void>(), node, suspects };
    this.#stall = stall;
    this.#totals.held += 1;
    const leftMs = (Math.max(...owned.map(({ endsNs }) => endsNs)) - this.#timers.now()) / nsPerMs;
    this.#timers.after(leftMs + successorPatienceMs, () => {
      if (stall.successor === undefined) this.#resume(stall);
    });
    return stall.promise;
  }

  #noteSuccessor(successor: ObservedLease): void {
    const stall = this.#stall;
    const lost = stall?.suspects.get(successor.name);
    if (stall === undefined || lost === undefined || stall.successor !== undefined) return;
    // A key that is free long before its time was removed in a way that dsp did not recognise.
    if (lost.endsNs - this.#timers.now() > (lost.lease.ms * nsPerMs) / 2)
      return this.freed(lost.lease);
    stall.successor = successor;
    this.#totals.takeovers.push({
      owner: stall.node,
      successor: successor.link.from,
      leaseMs: lost.lease.ms,
    });
    this.#timers.after(successorWorkMs, () => this.#resume(stall));
  }

  #resume(stall: Stall | undefined): void {
    stall?.resolve();
    if (this.#stall === stall) this.#stall = undefined;
  }
}

/** A process that stands still does not renew its lease, so a renewal waits too. */
function renews({ node, suspects }: Stall, link: Link, { exchange }: OpenExchange): boolean {
  const command = link.from === node ? leaseCommandIn(exchange) : undefined;
  const suspect = command && suspects.get(leaseName(link, command.key));
  if (command === undefined || suspect === undefined) return false;
  if (command.kind !== 'take') return command.kind === 'extend';
  return command.isScript === true && command.token === suspect.lease.token;
}
