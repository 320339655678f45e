/**
 * Maps the paths and methods of the embedded Toxiproxy's HTTP API to handlers. The routes' names
 * are the ones in the real server's log.
 */
import { jsonReply } from './reply.ts';
import type { Handler } from './request.ts';
import {
  addProxy,
  deleteProxy,
  listProxies,
  populate,
  resetAll,
  showOneProxy,
  updateProxy,
} from './proxy-handlers.ts';
import {
  createToxic,
  deleteToxic,
  listToxics,
  showOneToxic,
  updateToxic,
} from './toxic-handlers.ts';

/**
 * The version of Toxiproxy that is imitated, with a suffix that distinguishes it from the real one.
 */
export const servedVersion = '2.13.0+embedded';

const showVersion: Handler = async () =>
  jsonReply(200, `{"version": "${servedVersion}"}\n`, 'application/json;charset=utf-8');

/** The routes by path and method. */
export const routes = {
  '/reset': { POST: ['ResetState', resetAll] },
  '/proxies': { GET: ['ProxyIndex', listProxies], POST: ['ProxyCreate', addProxy] },
  '/populate': { POST: ['Populate', populate] },
  '/proxies/{proxy}': {
    GET: ['ProxyShow', showOneProxy],
    POST: ['ProxyUpdate', updateProxy],
    PATCH: ['ProxyUpdate', updateProxy],
    DELETE: ['ProxyDelete', deleteProxy],
  },
  '/proxies/{proxy}/toxics': {
    GET: ['ToxicIndex', listToxics],
    POST: ['ToxicCreate', createToxic],
  },
  '/proxies/{proxy}/toxics/{toxic}': {
    GET: ['ToxicShow', showOneToxic],
    POST: ['ToxicUpdate', updateToxic],
    PATCH: ['ToxicUpdate', updateToxic],
    DELETE: ['ToxicDelete', deleteToxic],
  },
  '/version': { GET: ['Version', showVersion] },
} satisfies Record<string, Record<string, ApiRoute>>;

export type ApiRoute = readonly [name: string, handler: Handler];

export interface Match {
  /** Undefined if the path is known, but the method is not. */
  readonly route: ApiRoute | undefined;
  readonly variables: Readonly<Record<string, string>>;
}

export function matchRoute(method: string, path: string): Match | undefined {
  for (const { pattern, methods } of patterns) {
    const matched = pattern.exec(path);
    if (matched !== null) {
      return { route: methods.get(method), variables: { ...matched.groups } };
    }
  }
  return undefined;
}

/** A variable is a non-empty part of the path; it may contain any character except a slash. */
const patterns = Object.entries(routes).map(([path, methods]) => ({
  pattern: new RegExp(`^${path.replaceAll(/\{(\w+)\}/g, '(?<$1>[^/]+)')}$`),
  methods: new Map<string, ApiRoute>(Object.entries(methods)),
}));
