/** What a node holds on this host, outside its run's storage and addresses. */

export interface HostUse {
  /** The paths that it has open for writing. */
  readonly files: readonly string[];
  /** Whether it writes to a private copy of this host's files, which no other cluster sees. */
  readonly hasPrivateFiles: boolean;
  /** The fixed TCP ports at which it listens. */
  readonly ports: readonly number[];
}
