/**
 * Decides what a store's reply means: success, no such key, not the leader, or an unknown outcome.
 */
import { fields } from '../../core/data/fields.ts';
import { SessionError } from '../../core/model/error-registry.ts';
import { shortened } from '../../core/text/visible-text.ts';

/**
 * Each pattern is tested against the status and the body of every reply, such as
 * `503 node is not the leader`, `NOT_FOUND no such key` or `OK {"found":false}`.
 */
export interface ReplyPatterns {
  /**
   * The node has neither executed nor forwarded the request, and the client moves to the next one.
   * It must not match a leader that was deposed after it had accepted the request [none].
   */
  readonly notLeader?: RegExp;
  /** A `get` has found no such key [the status 404 or NOT_FOUND]. */
  readonly missing?: RegExp;
  /** An error despite its status, besides bodies with an `error` or `success: false` [none]. */
  readonly failed?: RegExp;
}

// oxlint-disable-next-line typescript/no-explicit-any -- the user knows the shape
export type ReplyBody = any;

export interface StoreReply {
  /** Whether its status says so. */
  readonly isSuccess: boolean;
  /** Its status and body, for the patterns. */
  readonly text: string;
  readonly body: unknown;
}

export type KeyValueCall = 'get' | 'put' | 'compare-and-set';

/** Unwinds the user's `get`, which then need not check for a missing key. */
export class MissingKey extends Error {}

/** Returns the body of a success, and throws for any other reply. */
export function acceptedBody(
  reply: StoreReply,
  call: KeyValueCall,
  patterns: ReplyPatterns,
): unknown {
  const { notLeader, missing = /^(404|NOT_FOUND) /, failed } = patterns;
  // Unlike `test`, `search` keeps no state in a pattern with the flag `g`.
  const matches = (pattern?: RegExp): boolean => !!pattern && reply.text.search(pattern) >= 0;
  const message = shortened(reply.text.trim(), 200);
  if (matches(notLeader)) throw new SessionError('not-leader', message);
  if (call === 'get' && matches(missing)) throw new MissingKey(message);
  if (!reply.isSuccess || matches(failed) || reportsError(reply.body, call))
    throw new Error(message);
  return reply.body;
}

/** Many stores report errors with the status of a success. Such a write is not acknowledged. */
function reportsError(body: unknown, call: KeyValueCall): boolean {
  if (typeof body === 'string') return call === 'put' && errorWords.test(body);
  // For compare-and-set, false is a result.
  if (body === false) return call === 'put';
  return Object.entries(fields(body)).some(([name, value]) => {
    if (/^(success|ok)$/i.test(name)) return value === false && call !== 'compare-and-set';
    if (/^err(or)?(_?(code|msg|message))?$/i.test(name))
      return !noError.test(JSON.stringify(value));
    return /^(status|code)$/i.test(name) && typeof value === 'string' && errorWords.test(value);
  });
}

const errorWords = /^-?err|\berror\b|fail|timed?.?out|(not?|wrong).?(the |a )?leader|redirect/i;
const noError =
  /^"?(|0|null|false|\[\]|\{\}|<?nil>?|(\w+_)?(ok|none|success|no_?error|unspecified))"?$/i;
