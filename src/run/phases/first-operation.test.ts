import { expect, test } from 'vitest';
import { workloads } from '../../../workloads/registry.ts';
import type { Entry } from '../../core/history/entry.ts';
import { type FirstOperation, noOperationSucceeded } from './first-operation.ts';
import { trackObservations } from './observations.ts';

test.each([
  ['POST /a → no reply', ['timeout'], true],
  ['POST /a → reset', ['connection-lost', 'timeout', 'timeout'], true],
  ['POST /a → reset', ['connection-lost', 'connection-lost', 'timeout'], false],
])('after "%s" and %j, suggests a longer timeout: %s', (message, errors, isSuggested) => {
  const observations = trackObservations(workloads.register);
  for (const [process, error] of errors.entries())
    for (const part of [{ type: 'invoke' }, { type: 'info', error }])
      observations.note({
        index: 0,
        timeNs: 0,
        process,
        f: 'read',
        key: 1,
        ...part,
      } as unknown as Entry);
  const { hint } = noOperationSucceeded({
    plan: { readyTimeoutMs: 15_000, operationTimeoutMs: 2000 },
    clients: { failures: new Map([['n1', new Error(message)]]) },
    observations,
    resolved: { system: { hasHttpClients: true } },
  } as unknown as FirstOperation);
  expect(hint?.includes('raise --operation-timeout-ms')).toBe(isSuggested);
});
