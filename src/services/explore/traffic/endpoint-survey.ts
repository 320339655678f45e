/**
 * Surveys the chosen requests of one endpoint: sends each again, from the data that it first met.
 */
import { isServiceCall } from '../../../wire/protocols/registry.ts';
import type { ExploreContext } from '../context.ts';
import { changedNames, type DatabaseSchema, isComparedWrite } from '../footprint.ts';
import { Unexplorable } from '../seams.ts';
import {
  isAcceptedInSurvey,
  type SurveyBasis,
  type SurveyedRequest,
  surveyRequest,
} from '../survey.ts';
import type { WalkedStep } from './candidates.ts';
import { callOf, type TrafficPreparer } from './traffic-preparer.ts';

const outsideState = 'it may depend on state that dsp cannot reset, such as files or a cache';

/** A change in Redis alone would not be compared. */
export const hasComparedEffect = ({ changesRows, writes, observed }: SurveyedRequest): boolean =>
  changesRows || (writes && observed.statements.some(({ protocol }) => isServiceCall(protocol)));

/**
 * Returns the survey of the first of the steps that succeeds. Throws an `Unexplorable` if none
 * does.
 */
export async function surveySteps(
  id: string,
  steps: readonly WalkedStep[],
  preparer: TrafficPreparer,
  context: ExploreContext,
  basis: SurveyBasis,
): Promise<SurveyedRequest> {
  const [step, ...others] = steps;
  const path = preparer.register(callOf(step!));
  const setup = { paths: [path], readers: [], fillsCaches: false, quietMs: 0 };
  try {
    return await preparer.withPreparedRequests(setup, async (prepared) => {
      const surveyed = await surveyRequest(prepared, context, basis);
      const isAccepted = isAcceptedInSurvey(surveyed);
      if (isAccepted && !hasLostEffect(step!, surveyed, basis.schema))
        return { ...path, ...surveyed, id };
      const { status } = surveyed.observed.replies[0]!;
      const [crash] = surveyed.crashes;
      if (crash !== undefined) throw new Unexplorable('crash', `outside any trial, ${crash}`);
      const result = isAccepted ? 'changes nothing' : `gets ${status}`;
      throw new Unexplorable('never-succeeds', `sent again, it ${result}: ${outsideState}`);
    });
  } catch (error) {
    const isRefused = error instanceof Unexplorable && error.type === 'never-succeeds';
    if (!isRefused || others.length === 0) throw error;
    return surveySteps(id, others, preparer, context, basis);
  }
}

/** A service may refuse with the status of a success, and then only the rows show it. */
const hasLostEffect = (
  { isRead, rows }: WalkedStep,
  { observed, writes }: Pick<SurveyedRequest, 'observed' | 'writes'>,
  schema: DatabaseSchema,
): boolean =>
  !isRead &&
  !writes &&
  changedNames(rows, schema).length > 0 &&
  !observed.statements.some((each) => isComparedWrite(each, schema));
