/**
 * How the nodes treated the commands' requests in a period. An exit status does not say why a run
 * failed, so this is the control: a node that is still starting refuses, and a healthy one serves.
 */
import type { ProtocolName } from '../../core/model/exchange.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { WireResult } from '../../wire/protocols/common/reader.ts';
import type { ErrorKind } from '../../wire/protocols/protocol.ts';
import { protocolNamed } from '../../wire/protocols/registry.ts';

/** `unclear` is no sign of life. */
export type ReplyKind = ErrorKind | 'unclear';

export function replyKindOf(protocol: ProtocolName | undefined, result?: WireResult): ReplyKind {
  if (result === undefined) return 'refused';
  if (!result.isError) return 'served';
  const patterns = protocol === undefined ? [] : (protocolNamed(protocol).errorKinds ?? []);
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
