/**
 * What a protocol implements so that a replica can lag behind a primary that waits for it. Such a
 * primary commits once the replica has received a change, which it may apply much later.
 */

/** Runs a statement on one server, and resolves to the rows of its result. */
export type AdminQuery = (text: string) => Promise<readonly Readonly<Record<string, unknown>>[]>;

export interface ReplayControl {
  /** Whether a commit waits for a replica's acknowledgement. */
  waitsForReplica(primary: AdminQuery): Promise<boolean>;
  /** Whether the server is a replica that is applying what it receives. */
  isApplying(replica: AdminQuery): Promise<boolean>;
  /** The statement that stops that, until `resume` or a restart. The replica keeps receiving. */
  readonly pause: string;
  readonly resume: string;
}
