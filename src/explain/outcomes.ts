/** The words with which a result says how far a step, a check or an invariant was tested. */
import { type Explanation, topicOf } from './explanation.ts';

const ofSteps = {
  kind: 'outcome of a step',
  page: 'docs/reference/verdicts.md#the-steps-of-a-sweep',
};
const ofChecks = {
  kind: 'outcome of a check or invariant',
  page: 'docs/reference/invariants.md#results',
};

const notJudged: Explanation = {
  ...ofChecks,
  name: 'not-judged',
  what: 'There was nothing to check, so it has neither held nor failed',
  facts: [['next', '`dsp show` names the event or situation that an invariant lacked.']],
};

const explanations: readonly Explanation[] = [
  {
    ...ofSteps,
    name: 'skipped',
    what: '`--skip` or `--depth` left the step out, or the system does not promise to survive it',
    facts: [['next', '`dsp show` prints the reason. It needs no action if that is intended.']],
  },
  {
    ...ofChecks,
    name: 'held',
    what: 'dsp checked at least one case, such as one election, and found no violation',
    facts: [],
  },
  {
    ...ofChecks,
    name: 'partly-judged',
    what: 'It held, but a conflict could not be proved, or a replica or role could not be judged',
    facts: [['next', '`dsp show` says which part is missing.']],
  },
  notJudged,
  { ...notJudged, name: 'judged-nothing' },
];

export const outcomes = topicOf('outcomes', explanations);
