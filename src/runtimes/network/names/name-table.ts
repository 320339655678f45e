/** The cluster's names in the DNS server of one node, with a record of the node's look-ups. */
import type { HostEntry } from '../host-entries.ts';

export interface NameUse {
  readonly name: string;
  readonly failures: number;
  /** Present if the latest look-up has failed. */
  readonly failedMsAgo?: number;
}

export interface NameTableState {
  readonly hosts: readonly HostEntry[];
  readonly uses: readonly NameUse[];
}

/**
 * The JVM and PostgreSQL confirm a reverse look-up with a forward one. That does not show that they
 * address the node by its name, so a look-up within this time is not recorded.
 */
const confirmationMsMax = 1000;

export class NameTable {
  /** Includes withdrawn names, which must not be taken for outside hosts. */
  readonly #names: ReadonlySet<string>;
  readonly #nowMs: () => number;
  readonly #uses = new Map<string, { readonly failures: number; readonly failedAtMs?: number }>();
  readonly #reversedAtMs = new Map<string, number>();
  #hosts: readonly HostEntry[] = [];
  #byName = new Map<string, HostEntry[]>();

  constructor(hosts: readonly HostEntry[], nowMs: () => number) {
    this.replace(hosts);
    this.#names = new Set(this.#byName.keys());
    this.#nowMs = nowMs;
  }

  replace(hosts: readonly HostEntry[]): void {
    this.#hosts = hosts;
    this.#byName = Map.groupBy(hosts, ({ host }) => host.toLowerCase());
  }

  /** Empty for a withdrawn name, and undefined for one that is not the cluster's. */
  resolve(name: string): readonly string[] | undefined {
    if (!this.#names.has(name)) return undefined;
    const entries = this.#byName.get(name) ?? [];
    const nowMs = this.#nowMs();
    const failures = this.#uses.get(name)?.failures ?? 0;
    const isConfirmation = nowMs - (this.#reversedAtMs.get(name) ?? -Infinity) < confirmationMsMax;
    if (entries.length === 0) this.#uses.set(name, { failures: failures + 1, failedAtMs: nowMs });
    else if (this.#uses.has(name) || !isConfirmation) this.#uses.set(name, { failures });
    return entries.map(({ ipAddress }) => ipAddress);
  }

  /** The first name of the address, as in a hosts file. */
  nameOf(address: string): string | undefined {
    const name = this.#hosts.find(({ ipAddress }) => ipAddress === address)?.host;
    if (name !== undefined) this.#reversedAtMs.set(name.toLowerCase(), this.#nowMs());
    return name;
  }

  state(): NameTableState {
    const uses = Array.from(this.#uses, ([name, { failures, failedAtMs }]) => ({
      name,
      failures,
      ...(failedAtMs !== undefined && { failedMsAgo: this.#nowMs() - failedAtMs }),
    }));
    return { hosts: this.#hosts, uses };
  }
}
