/** Classifies a request of any protocol. Policies and stories use this, not their own patterns. */
import { protocolOfRequest } from './protocols/registry.ts';
import type { ProtocolName } from '../core/model/exchange.ts';
import type { Access } from '../sql/access.ts';

export type { Access };

/** A request that may write, such as a script, counts as a write. A missing protocol is guessed. */
export const accessOf = (protocol: ProtocolName | undefined, text: string): Access =>
  protocolOfRequest(protocol, text).classify(text);
