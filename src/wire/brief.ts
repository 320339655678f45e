/** Names a request in a few words, without string literals, query strings and Redis values. */
import type { Protocol } from './protocols/protocol.ts';
import { protocolOfRequest } from './protocols/registry.ts';
import { shortened } from '../core/text/visible-text.ts';
import type { ProtocolName } from '../core/model/exchange.ts';
import { foldedSql } from './folded.ts';
import { sqlTokens, type Token } from '../sql/tokens.ts';

const charsMax = 80;

/** A secret in a path or a key remains, so the result must be redacted before it is stored. */
export const briefOf = (protocol: ProtocolName | undefined, text: string): string =>
  shortened(
    wordsOf(protocolOfRequest(protocol, text), text)
      .replaceAll(/[\s\p{Cc}]+/gu, ' ')
      .trim(),
    charsMax,
  );

/**
 * For SQL, the shortened statement with `?` for its strings. Otherwise the command or method, and
 * its first key or path.
 */
function wordsOf(protocol: Protocol, text: string): string {
  if (protocol.dialect) return foldedSql(sqlTokens(text, protocol.dialect).map(masked), []);
  const { reads, writes } = protocol.classify(text);
  return `${text.split(' ', 1)[0]} ${writes[0] ?? reads[0] ?? ''}`;
}

const masked = (token: Token): Token =>
  token.kind === 'string' || token.text.startsWith('0x') ? { ...token, text: '?' } : token;
