/** `calm`: bounds that hold while no fault is active. */
import { fields } from '../data/fields.ts';
import type { CalmBounds } from '../model/calm.ts';
import { hasAnyCheck, refusesLocally } from './checks.ts';
import type { PromiseDefinition } from './definition.ts';

export const calm: PromiseDefinition<CalmBounds> = {
  what: 'Without a fault, the system keeps these [bounds](docs/reference/availability.md#a-calm-cluster)',
  values: 'such as `{ responseMsMax: 500, failureShareMax: 0.01 }`',
  assumed: 'not judged',
  needs: 'a period without faults',

  expected: 'an object of bounds: { responseMsMax: 500 }',
  accepts: (value) =>
    fields(value) === value && Object.values(fields(value)).every(Number.isFinite),
  samples: [
    { responseMsMax: 600 },
    { failureShareMax: 0.05 },
    { idleMessagesPerSecondMax: 100 },
    { agreeWithinSeconds: 2 },
  ],

  isJudgedBy(workload, { failureShareMax, agreeWithinSeconds }) {
    if (failureShareMax !== undefined && refusesLocally(workload)) return false;
    // Only reads of what was written, at every node, can disagree.
    const comparesReads = hasAnyCheck(workload, 'converged') && !hasAnyCheck(workload, 'members');
    return agreeWithinSeconds === undefined || comparesReads;
  },
  whyUnjudged(checks, bounds) {
    const result = checks.find(({ checker }) => checker === 'calm');
    const judged = result?.figures?.['boundsJudgedMax'] ?? 0;
    if (judged >= Object.keys(bounds).length) return undefined;
    return `not every bound was checked${result ? `: ${result.summary}` : ''}`;
  },
  isTestedBy: ({ kind }) => kind === 'calm',

  isBrokenBy: ({ checker }) => checker === 'calm',
  isDoubtedBy: ({ finding }) => finding.kind === 'liveness' && finding.faults === undefined,
};
