/** The descriptions of all steps but those at points, by the name of their table. */
import { plainSteps } from './cluster-steps.ts';
import { eventSteps, holderSteps } from './rule-steps.ts';
import { electionSteps, membershipSteps, patternSteps } from './scenario-steps.ts';
import { serviceSteps } from './service-steps.ts';

export const stepTables = {
  plain: plainSteps,
  elections: electionSteps,
  patterns: patternSteps,
  membership: membershipSteps,
  services: serviceSteps,
  holders: holderSteps,
  events: eventSteps,
};
