import { expect, test } from 'vitest';
import { failureKindsOf } from '../fingerprint.ts';
import { invalid, unknown } from '../../core/findings/verdict.ts';
import type { RunVerdict } from '../../run/verdict/verdict-from.ts';
import { toBriefVerdict } from './perform.ts';

test.each([
  [{ notApplicable: true }, ['invalid bank safety']],
  [{}, ['invalid bank safety', 'unknown converged vacuous']],
])('a check with %j gives a campaign the kinds of failure %j', (more, fingerprints) => {
  const said = { summary: '', findings: [] };
  const checks = [
    { ...said, checker: 'bank', verdict: invalid('safety') },
    { ...said, checker: 'converged', verdict: unknown('vacuous'), ...more },
  ];
  const brief = toBriefVerdict({ ...said, ...invalid('safety'), checks } as unknown as RunVerdict);
  expect(failureKindsOf(brief).map(({ fingerprint }) => fingerprint)).toEqual(fingerprints);
});
