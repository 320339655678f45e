/**
 * Traces writes that belong to no known request or timer. A request may start them with a delay
 * that the survey did not wait for, and they then land in later executions.
 */
import type { ServiceTimer } from '../../core/seams/statement-scheduler.ts';
import { isKeyValue } from '../../wire/protocols/registry.ts';
import { templateOf } from '../../wire/scheduler/templates.ts';
import { patientGapMs } from './background-work.ts';
import type { ExploreContext } from './context.ts';
import { type DatabaseSchema, isComparedWrite } from './footprint.ts';
import type { PreparedRequests } from './prepared-requests.ts';
import type { Preparer } from './request-preparer.ts';
import type { SurveyedRequest } from './survey.ts';

export function untracedWritesIn(
  timers: readonly ServiceTimer[],
  surveyed: readonly SurveyedRequest[],
  schema: DatabaseSchema,
): ServiceTimer[] {
  const known = new Set(surveyed.flatMap(({ observed }) => observed.statements).map(templateOf));
  return timers
    .filter(({ isPoll, periodMs, protocol }) => !isPoll && !periodMs && !isKeyValue(protocol))
    .filter((each) => isComparedWrite(each, schema) && !known.has(templateOf(each)));
}

/** Sends each request again, and resolves to the actions that one of these writes follows. */
export async function findDelayingActions(
  writes: readonly ServiceTimer[],
  requests: readonly SurveyedRequest[],
  { scheduler, boundMs }: ExploreContext,
  preparer: Preparer,
): Promise<string[]> {
  const templates = new Set(writes.map(templateOf));
  const survey = {
    pace: { gapMs: patientGapMs, quietMs: patientGapMs },
    awaitWork: async () => void (await scheduler.awaitQuiet(patientGapMs, boundMs + patientGapMs)),
  };
  // The writes that earlier executions have started must not count for the first request.
  await scheduler.begin();
  await survey.awaitWork();
  await scheduler.end(boundMs);
  const causesWrite = async (prepared: PreparedRequests): Promise<boolean> => {
    const { observed } = await prepared.execute([0], { skipsChecks: true, survey });
    return observed.statements.some((each) => templates.has(templateOf(each)));
  };
  const actions: string[] = [];
  for (const request of requests.filter(({ isRead }) => !isRead)) {
    const setup = { paths: [request], readers: [], fillsCaches: false, quietMs: 0 };
    // A timer may fire by chance, so the write must follow twice.
    const isCause = await preparer.withPreparedRequests(
      setup,
      async (prepared) => (await causesWrite(prepared)) && causesWrite(prepared),
    );
    if (isCause) actions.push(request.action);
  }
  return actions;
}
