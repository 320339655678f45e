/** What a request does. Policies and stories decide by this, never by patterns of their own. */

export interface Access {
  /** Of several statements, the one with the most effect. `session`: a login, `SET` or `PING`. */
  readonly kind: 'read' | 'write' | 'begin' | 'commit' | 'rollback' | 'session' | 'other';
  /** The state of the transaction afterwards, if the request decides it. */
  readonly transaction?: 'open' | 'closed';
  /** Tables without schema and quotes, Redis keys, or the path of an HTTP request. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The columns that an `UPDATE` assigns. */
  readonly assigns?: readonly string[];
}
