/** Classifies a request of any protocol. Policies and stories use this, not their own patterns. */
import { protocolOfRequest } from './protocols/registry.ts';
import type { ProtocolName } from '../core/model/exchange.ts';
import type { Access } from '../sql/access.ts';
import { type Assignment, assignmentsIn } from '../sql/assignments.ts';
import { sqlTokens, type Token } from '../sql/tokens.ts';
import { SqlWords } from '../sql/words.ts';

export type { Access };

/** A request that may write, such as a script, counts as a write. A missing protocol is guessed. */
export const accessOf = (protocol: ProtocolName | undefined, text: string): Access =>
  protocolOfRequest(protocol, text).classify(text);

interface Request {
  readonly protocol?: ProtocolName | undefined;
  readonly text: string;
}

/** A request that is not SQL has no words. */
export const sqlWordsOf = ({ protocol, text }: Request): SqlWords =>
  new SqlWords(text, protocolOfRequest(protocol, text).dialect);

/** A request that is not SQL has no tokens. */
export function sqlTokensOf({ protocol, text }: Request): readonly Token[] {
  const { dialect } = protocolOfRequest(protocol, text);
  return dialect ? sqlTokens(text, dialect) : [];
}

export const assignmentsOf = (request: Request): readonly Assignment[] =>
  assignmentsIn(sqlTokensOf(request));
