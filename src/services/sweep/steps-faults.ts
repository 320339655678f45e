/**
 * The catalogue of faults that a sweep tries, one in each step. Some target a role (a group of
 * equal nodes, such as `api` or `db`), others the link between two roles. Each names a nemesis (an
 * injector of one family of faults), the value of its `start` operation, and how long it lasts.
 */
import type { NemesisName } from '../../../nemeses/registry.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';
import type { UsedLink } from './leaks/leaks.ts';

export interface Fault {
  readonly family: NemesisName;
  readonly value: object;
  /** How long the fault lasts, from the completed `start` to the `stop`. */
  readonly seconds: number;
  /** The clients' timeout during this fault, if they are to give up early. */
  readonly giveUpMs?: number;
  /** If set, the fault is injected again and again until this much time has passed. */
  readonly repeatSeconds?: number;
  /** It hits only some requests, so its step needs more of them. */
  readonly isSampled?: true;
  /** Requests queue up while it lasts, which may start a retry storm. */
  readonly buildsBacklog?: true;
}

/** The nemeses that the faults below use. */
export const sweepFamilies: readonly NemesisName[] = [
  'restart',
  'kill',
  'lost-reply',
  'flaky-link',
  'error-reply',
  'slow-link',
  'pause',
  'duplicate-request',
  'replica-lag',
  'expired-lease',
];

/** Targets one or all nodes of the role, or its leader if the role is replicated. */
const targetOf = (role: RoleNodes, target: 'one' | 'all') => ({
  target: isReplicated(role) ? 'leader' : target,
  role: role.name,
  order: role.nodes,
});

export const roleFaults = {
  // One quick restart may find every worker idle between two polls, so it is repeated.
  restart: ({ nodes }) => ({
    family: 'restart',
    value: { order: nodes },
    seconds: 0.2,
    repeatSeconds: 1.5,
  }),
  // All instances are killed: each is another chance to interrupt a request between two writes.
  kill: (role) => ({ family: 'kill', value: targetOf(role, 'all'), seconds: 0.5 }),
  // One instance pauses for longer than the common timeout of 5 s, while the others take over its
  // locks and jobs.
  pause: (role) => ({
    family: 'pause',
    value: targetOf(role, 'one'),
    seconds: 6,
    buildsBacklog: true,
  }),
} satisfies Record<string, (role: RoleNodes) => Fault>;

/** The largest share of a link's requests that a fault hits. */
const shareMax = 0.2;
/** The same limit for durable requests: commits, and writes outside a transaction. */
const durableShareMax = 0.6;

/**
 * The share of requests to hit so that about one of `count` is hit, up to `limit`. A fixed share
 * would not do: an action of 30 statements would always fail before it got to its commit.
 */
const shareForOneOf = (count: number, limit = shareMax): number =>
  Number(Math.min(limit, 1 / count).toPrecision(2));

/** `requests`, `writes` and `durable` are what the link carries for one action, on average. */
export const linkFaults = {
  // If an action needs few requests, all have the same share. If it needs many, about one ordinary
  // reply is lost in two actions, and durable requests get a share of their own.
  'lost-reply': ({ requests, durable = 0 }, isReal = false) => ({
    family: 'lost-reply',
    value: {
      mode: 'reset',
      ...(isReal && { alsoCloses: true }),
      ...(shareForOneOf(requests) === shareMax
        ? { share: shareMax }
        : {
            share: shareForOneOf(2 * requests),
            durableShare: shareForOneOf(durable, durableShareMax),
          }),
    },
    seconds: 3,
    isSampled: true,
  }),
  'error-reply': ({ protocol, requests, writes }) => ({
    family: 'error-reply',
    value: { share: shareForOneOf(isServiceCall(protocol) ? requests : writes) },
    seconds: 2,
    isSampled: true,
  }),
  reset: () => ({ family: 'flaky-link', value: { kind: 'break', afterBytes: 1000 }, seconds: 1.5 }),
  // Round trips take about a second, and the jitter reorders those of different connections.
  slow: () => ({
    family: 'slow-link',
    value: { kind: 'delay', latencyMs: 500, jitterMs: 250 },
    seconds: 2,
  }),
} satisfies Record<string, (link: UsedLink, isReal?: boolean) => Fault>;

/**
 * Makes clients hang up while the service awaits one of the first replies of a dependency: the link
 * is slowed, and the clients' timeout is cut to about one round trip.
 */
export const giveUp: Fault = {
  family: 'slow-link',
  value: { kind: 'delay', latencyMs: 100, jitterMs: 80 },
  seconds: 2,
  giveUpMs: 200,
};

/** A replica gets nothing from its primary for longer than a short wait or retry would cover. */
export const lag: Fault = { family: 'replica-lag', value: {}, seconds: 3 };

/** Makes clients send idempotent actions twice: at once, to another instance, or afterwards. */
export const duplicate: Fault = {
  family: 'duplicate-request',
  value: { modes: ['together', 'elsewhere', 'later'] },
  seconds: 2,
};
