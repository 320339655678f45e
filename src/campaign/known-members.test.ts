import { expect, test } from 'vitest';
import { type Finding, invalid } from '../core/findings/verdict.ts';
import { currentRules } from '../core/model/rules.ts';
import { withFormerTitles } from '../run/verdict/former-titles.ts';
import { kindsOfCheck, warningsOf } from './fingerprint.ts';
import { linesFor } from './policy.ts';

const roles = [
  { name: 'api', count: ['api1', 'api2'] },
  { name: 'cluster', count: ['leader', 'follower1', 'follower2'] },
  { name: 'db', count: 1 },
];
const common = { summary: '', entries: [] };
const leak: Finding = { ...common, type: 'pool-shrunk', title: 'api to db', kind: 'liveness' };
const miss = (step: string): Finding => ({
  ...common,
  type: 'hit-nothing',
  title: step,
  step,
  kind: 'note',
  warning: true,
});

test.each([
  ['invalid sweep pool-shrunk api2 to db', 1, leak],
  ['invalid sweep pool-starved api2 to db', 0, leak],
  ['invalid sweep pool-shrunk leader to db', 0, leak],
  ['warning sweep hit-nothing reset:api1:follower', 1, miss('reset:api:cluster')],
  ['warning sweep hit-nothing clock-back:api:all', 1, miss('clock-back:api:leader')],
  ['warning sweep hit-nothing kill:api:all', 0, miss('kill:api:leader')],
])('the line "%s" excuses %i findings of grouped services', (line, count, finding) => {
  const check = withFormerTitles(
    { checker: 'sweep', verdict: invalid('liveness'), summary: '', findings: [finding] },
    { roles, rules: currentRules },
  );
  const run = { checks: [check] };
  const policy = { known: [{ fingerprint: line, readings: [line] }], failOn: [], warnings: [] };
  const kinds = [...kindsOfCheck(check, run), ...warningsOf(run)];
  expect(kinds.flatMap((kind) => linesFor(kind, policy))).toHaveLength(count);
});
