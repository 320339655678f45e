/** The input of a handler of the HTTP API. */
import type { Log } from '../log.ts';
import type { Proxies } from '../proxy/proxies.ts';
import type { ApiReply } from './reply.ts';

export interface ApiCall {
  readonly proxies: Proxies;
  readonly log: Log;
  /** The values of `{proxy}` and `{toxic}` in the path. */
  readonly variables: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Throws an ApiError to refuse the request. */
export type Handler = (call: ApiCall) => Promise<ApiReply>;
