import { expect, test } from 'vitest';
import { readServiceFields } from './fields.ts';
import { lifecycleOf } from './lifecycle.ts';

const policy = (restart_policy: object) => ({ restart: 'always', deploy: { restart_policy } });

test.each([
  [{}, {}],
  [{ restart: 'no' }, {}],
  [{ restart: 'unless-stopped' }, { restart: { condition: 'always' } }],
  [{ restart: 'on-failure:3' }, { restart: { condition: 'on-failure', attemptsMax: 3 } }],
  [{ restart: 'on-failure:x' }, { ignored: ['restart'] }],
  [{ restart: ['always'] }, { ignored: ['restart'] }],
  [policy({ condition: 'none' }), {}],
  [
    policy({ delay: '2s', window: '1m' }),
    {
      restart: { condition: 'always', delaySeconds: 2 },
      ignored: ['deploy.restart_policy.window'],
    },
  ],
  [{ healthcheck: { start_period: '1m30s' } }, { startPeriodSeconds: 90 }],
  [{ healthcheck: { start_period: 90 } }, { ignored: ['healthcheck.start_period'] }],
])('reads %j', (service, expected) => {
  expect(lifecycleOf(readServiceFields(service, '/', 'api'))).toEqual({ ignored: [], ...expected });
});
