/**
 * Resolves the names outside the cluster that one node looks up. Each gets a placeholder address,
 * so that the firewall's record of a connection yields both name and port. No real resolver is
 * queried.
 */

/**
 * The placeholder address with this number. It is from 240.0.0.0/4, which is reserved and never
 * routed.
 */
export const placeholderAddress = (index: number): string => `240.${index >>> 8}.${index & 255}.1`;

export const hasPlaceholderAddress = (line: string): boolean => /\b240\.\d\.\d+\.1\b/.test(line);

/** The most unknown names that are recorded. Further ones do not resolve. */
const namesMax = 1024;

/**
 * gRPC's resolvers look up a service configuration and balancers beside each target. The target
 * itself is looked up too, and is recorded if it is outside.
 */
const grpcRecord = /^(_grpc_config|_grpclb\._tcp)\./;
/** The labels before the host in the name of an SRV or TXT record (RFC 8552). */
const serviceLabels = /^(_[^.]+\.)+/;

export class OutsideNames {
  /** The names that were looked up and are not allowed. */
  readonly unknown = new Set<string>();
  readonly #addresses = new Map<string, string>();
  readonly #names = new Map<string, string>();
  readonly #inside: ReadonlySet<string>;

  /** `allowed` get the first placeholders, in order. `inside` are the cluster's names. */
  constructor(allowed: readonly string[], ownName: string, inside: readonly string[] = []) {
    for (const name of allowed) this.#assign(name);
    // Without search domains, resolvers try the domain of their own host name: resolv.conf(5).
    const domain = ownName.replace(/^[^.]*/, '');
    const names = [ownName, ...inside, ...inside.map((name) => name + domain)];
    this.#inside = new Set(names.map((name) => name.toLowerCase()));
  }

  /**
   * Returns the name's address, or undefined if the look-up must fail. Reverse look-ups, gRPC's
   * extra records and other forms of the cluster's names fail without being recorded.
   */
  resolve(name: string): string | undefined {
    const known = this.#addresses.get(name);
    if (known !== undefined) return known;
    if (/(^|\.)localhost$/.test(name)) return '127.0.0.1';
    if (name.endsWith('.arpa') || grpcRecord.test(name)) return undefined;
    if (this.#inside.has(name.replace(serviceLabels, '')) || this.unknown.size >= namesMax)
      return undefined;
    this.unknown.add(name);
    // A name without a dot gets no address. It is usually a role that is missing from the
    // configuration, for which "unknown host" is the clearer error.
    return name.includes('.') ? this.#assign(name) : undefined;
  }

  nameOf(address: string): string | undefined {
    return this.#names.get(address);
  }

  #assign(name: string): string {
    const address = placeholderAddress(this.#addresses.size);
    this.#addresses.set(name, address);
    this.#names.set(address, name);
    return address;
  }
}
