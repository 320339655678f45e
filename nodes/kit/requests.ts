/**
 * Requests of clients and their replies, whatever calls a system offers.
 *
 * A client numbers its requests. A request keeps its client's name and its number when it is
 * forwarded to another node, so that it can be recognised there (see the idempotent receiver).
 */
import type { SessionErrorCode } from '../../src/core/model/error-registry.ts';
import type { RequestId } from '../patterns/idempotent-receiver/idempotent-receiver.ts';

/** A client's call, by name, with its arguments as further fields. */
export interface ClientCall {
  readonly call: string;
}

export type ClientRequest<C extends ClientCall = ClientCall> = RequestId & C;

export type ClientReply =
  /** `at`: the log index of the state that the reply was read from, if known. */
  | { readonly ok: true; readonly value: unknown; readonly at?: number }
  | { readonly ok: false; readonly code: SessionErrorCode };

/** A success without a return value. */
export const okReply: ClientReply = { ok: true, value: null };

/** A request on a client's connection; its id is the request's number. */
export type RequestFrame = ClientCall & {
  readonly kind: 'request';
  readonly id: number;
  readonly client: string;
};

/** The reply to the request of the same id. */
export type ReplyFrame = ClientReply & { readonly kind: 'answer'; readonly id: number };
