import { expect, test } from 'vitest';
import type { PromiseOrigin, Promises } from '../../core/model/promises.ts';
import { progressLimitsOf } from './progress-limits.ts';

const limitsOf = (values: Promises, origin: PromiseOrigin = 'declared', others = {}) =>
  progressLimitsOf({
    nodes: 5,
    recoveryBoundSeconds: 20,
    operationTimeoutMs: 2000,
    promises: { values, origins: { failover: origin } },
    ...others,
  });

const byMajority = { patternsByRole: { '': ['high-water-mark'] } };

test('a healed system gets 90 s, unless the user has set the bound or allows longer stalls', () => {
  expect(limitsOf({})).toEqual({ healedSeconds: 90, timeoutSeconds: 2 });
  expect(limitsOf({}, 'declared', { recoveryBoundSeconds: 5 }).healedSeconds).toBe(5);
  expect(limitsOf({ stallSecondsMax: 120 }).healedSeconds).toBe(120);
});

test('a failover covers one node, and with majorities any minority', () => {
  expect(limitsOf({ failover: { seconds: 60 } }).failover).toEqual({ seconds: 120, awayMax: 1 });
  expect(limitsOf({ failover: true }, 'pattern', byMajority).failover?.awayMax).toBe(5);
  expect(limitsOf({ stallSecondsMax: 4 }).failover).toEqual({ seconds: 90, awayMax: 5 });
});

test("nothing is owed without a node if only a product's manual promises a failover, or none", () => {
  expect(limitsOf({ failover: true }, 'product').failover).toBeUndefined();
  expect(limitsOf({ failover: false }, 'declared', byMajority).failover).toBeUndefined();
});

test('among several roles, only one that decides by majorities may lose nodes', () => {
  const role = { count: 3, listens: true, hasPeers: true, replicated: true, faults: true };
  const roles = [
    { ...role, name: 'db', servesClients: true },
    { ...role, name: 'log', servesClients: false },
  ];
  const failoverWith = (patternsByRole: object) =>
    limitsOf({ failover: true }, 'declared', { roles, patternsByRole }).failover;
  expect(failoverWith({ db: ['leader-and-followers'] })).toBeUndefined();
  expect(failoverWith({ log: ['quorum'] })?.among).toEqual(['log-1', 'log-2', 'log-3']);
});
