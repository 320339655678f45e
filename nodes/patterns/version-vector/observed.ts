/** The guarantee of a version vector, as far as a user's events can prove it. */
import { ruleInvariant } from '../../../src/core/event-rules/rule-invariant.ts';

export const countersNeverGoBack = ruleInvariant(
  {
    name: 'counters-never-go-back',
    kind: 'never-decreases',
    field: 'version',
    events: ['version-assigned'],
    by: ['node', 'key'],
  },
  {
    description: "no node's own counter goes back, not even over a restart",
    situation: 'a node that counts on',
  },
);
