/**
 * The catalogue of faults that a sweep tries, for roles and for links. Each names a nemesis, the
 * value of its `start` operation, and how long it lasts.
 */
import type { NemesisName } from '../../../nemeses/registry.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { isServiceCall } from '../../core/protocols/registry.ts';
import type { UsedLink } from './leaks/leaks.ts';

export interface Fault {
  readonly family: NemesisName;
  readonly value: object;
  /** How long the fault lasts, from the completed `start` to the `stop`. */
  readonly seconds: number;
  /** The clients' timeout during this fault, if they are to give up early. */
  readonly giveUpMs?: number;
  /** It is repeated until this much time has passed. */
  readonly repeatSeconds?: number;
  /** It hits only some requests, so its step needs more of them. */
  readonly isSampled?: true;
}

export const sweepFamilies: readonly NemesisName[] = [
  'restart',
  'kill',
  'lost-reply',
  'flaky-link',
  'error-reply',
  'slow-link',
  'pause',
  'duplicate-request',
];

const targetOf = (role: RoleNodes, target: 'one' | 'all') => ({
  target: isReplicated(role) ? 'leader' : target,
  role: role.name,
  order: role.nodes,
});

export const roleFaults = {
  // A quick restart may find every worker between two polls.
  restart: ({ nodes }) => ({
    family: 'restart',
    value: { order: nodes },
    seconds: 0.2,
    repeatSeconds: 1.5,
  }),
  // Each instance is another chance to interrupt a request between two writes.
  kill: (role) => ({ family: 'kill', value: targetOf(role, 'all'), seconds: 0.5 }),
  // It outlasts the common timeout of 5 s, while other instances take over locks and jobs.
  pause: (role) => ({ family: 'pause', value: targetOf(role, 'one'), seconds: 6 }),
} satisfies Record<string, (role: RoleNodes) => Fault>;

const shareMax = 0.2;
const durableShareMax = 0.6;

/**
 * The share that hits one of `count` requests. With a fixed share, an action of 30 statements would
 * always fail before it got to its commit.
 */
const shareForOneOf = (count: number, limit = shareMax): number =>
  Number(Math.min(limit, 1 / count).toPrecision(2));

export const linkFaults = {
  'lost-reply': ({ requests, durable = 0 }) => ({
    family: 'lost-reply',
    value: {
      mode: 'reset',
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
} satisfies Record<string, (link: UsedLink) => Fault>;

/** Clients hang up while the service awaits one of the first replies of a dependency. */
export const giveUp: Fault = {
  family: 'slow-link',
  value: { kind: 'delay', latencyMs: 100, jitterMs: 80 },
  seconds: 2,
  giveUpMs: 200,
};

export const duplicate: Fault = {
  family: 'duplicate-request',
  value: { modes: ['together', 'elsewhere', 'later'] },
  seconds: 2,
};
