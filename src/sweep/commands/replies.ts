/**
 * How the nodes treated the commands' requests in a period. An exit status does not say why a run
 * failed, so this is the control: a node that is still starting refuses, and a healthy one serves.
 */
import type { ProtocolName } from '../../core/model/exchange.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { WireResult } from '../../wire/protocols/common/reader.ts';
import { http } from '../../wire/protocols/http/protocol.ts';
import { mysql } from '../../wire/protocols/mysql/protocol.ts';
import { postgres } from '../../wire/protocols/postgres/protocol.ts';
import { redis } from '../../wire/protocols/redis/protocol.ts';

/** A `conflict` says that what the request would create exists. `unclear` is no sign of life. */
export type ReplyKind = 'served' | 'conflict' | 'refused' | 'unclear';

/** The first pattern that matches an error decides. Errors about the data count as served. */
const errorKinds: Partial<Record<ProtocolName, readonly (readonly [RegExp, ReplyKind])[]>> = {
  [http.name]: [
    [/^(409|412)\b/, 'conflict'],
    [/^(404|410)\b/, 'served'],
    [/^(5\d\d|408|429)\b/, 'refused'],
  ],
  // https://www.postgresql.org/docs/current/errcodes-appendix.html
  [postgres.name]: [
    [/^(23505|42P0[467]|42701|42710|42723):/, 'conflict'],
    [/^(22|23|42)\w{3}:|^skipped after/, 'served'],
    [/^(08|53|57|58|XX)\w{3}:|^25006:/, 'refused'],
  ],
  // `perror` explains each number. Galera replies with 1047 while it has no quorum.
  [mysql.name]: [
    [/^(1007|1050|1060|1061|1062):/, 'conflict'],
    [/^(1051|1054|1146|1451|1452):/, 'served'],
    [/^(1021|1040|1047|1053|1114|1205|1290):/, 'refused'],
  ],
  [redis.name]: [
    [/^(BUSYGROUP|BUSYKEY)\b/, 'conflict'],
    [/^(WRONGTYPE|NOGROUP|NOSCRIPT)\b/, 'served'],
    [
      /^(BUSY|CLUSTERDOWN|LOADING|MASTERDOWN|MISCONF|NOREPLICAS|OOM|READONLY|TRYAGAIN)\b/,
      'refused',
    ],
  ],
};

export function replyKindOf(protocol: ProtocolName | undefined, result?: WireResult): ReplyKind {
  if (result === undefined) return 'refused';
  if (!result.isError) return 'served';
  const patterns = protocol === undefined ? [] : (errorKinds[protocol] ?? []);
  return patterns.find(([pattern]) => pattern.test(result.text))?.[1] ?? 'unclear';
}

/** A connection does not show its command, so runs that overlap share their replies. */
export class Replies {
  /** By node, the last error, or what happened instead of a reply. */
  readonly refusals = new Map<NodeId, string>();
  /** The last one. */
  conflict: string | undefined;
  /** A request may have changed the data. */
  mayHaveWritten = false;
  /** A fault may have affected a request or a connection. */
  hasMetFault = false;
  readonly #kinds = new Set<ReplyKind>();

  note(node: NodeId, kind: ReplyKind, text: string): void {
    this.#kinds.add(kind);
    if (kind === 'refused') this.refusals.set(node, text);
    if (kind === 'conflict') this.conflict = text;
  }

  /** The worst treatment of any request; `none` if there was no request. */
  get outcome(): 'refused' | 'unclear' | 'served' | 'none' {
    if (this.#kinds.has('refused')) return 'refused';
    if (this.#kinds.has('unclear')) return 'unclear';
    return this.#kinds.size > 0 ? 'served' : 'none';
  }
}
