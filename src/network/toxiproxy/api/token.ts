/** The optional bearer token of the HTTP API. */
import { hash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { ApiError } from '../errors.ts';
import { apiErrorReply, type ApiReply } from './reply.ts';

/** Returns a 401 reply, or undefined if the request has the token or `token` is blank. */
export function tokenRefusal({ headers }: IncomingMessage, token: string): ApiReply | undefined {
  if (token.trim() === '') return undefined;
  // Node decodes headers as Latin-1.
  const received = Buffer.from(headers.authorization ?? '', 'latin1');
  if (timingSafeEqual(digest(received), digest(`Bearer ${token.trim()}`))) return undefined;
  const reply = apiErrorReply(new ApiError('missing or invalid auth token', 401));
  return { ...reply, headers: { ...reply.headers, 'Www-Authenticate': 'Bearer' } };
}

/** Tokens are compared by their hashes, because `timingSafeEqual` needs inputs of equal length. */
const digest = (data: Buffer | string): Buffer => hash('sha256', data, 'buffer');
