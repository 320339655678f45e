/** Finds the declarations of `effects` that match nothing in the service. */
import { effectOfCall, routeOfCall } from '../../../checkers/explore/effects.ts';
import { unusedIntents } from '../../../checkers/intent/intents.ts';
import type { NamedEffect, UnusedIntent } from '../../core/model/intent.ts';
import { isKeyValue, isServiceCall } from '../../wire/protocols/registry.ts';
import type { ExploreContext } from './context.ts';
import type { SurveyedRequest } from './survey.ts';
import { roleOfNode } from '../../../checkers/intent/effect-names.ts';

/** With `--only` the survey may be partial, so nothing counts as unused. */
export function unusedIntentsOf(
  { requests: { intents = {} }, state, settings }: ExploreContext,
  surveyed: readonly SurveyedRequest[],
): UnusedIntent[] {
  if (settings.only !== undefined || surveyed.length === 0) return [];
  const statements = surveyed.flatMap(({ observed }) => observed.statements);
  const samples = new Map(
    surveyed.flatMap(({ observed }) => observed.rows).map((row) => [row.table, row]),
  );
  const columns = [...samples.values()].flatMap(({ table, before, after }) =>
    Object.keys({ ...before, ...after }).map((column) => `${table}.${column}`),
  );
  const caches = statements.filter(({ protocol }) => isKeyValue(protocol));
  const calls = statements.filter(({ protocol }) => isServiceCall(protocol));
  return unusedIntents(intents, [
    ...Object.keys(state.tables).map((name): NamedEffect => ({ kind: 'table', name })),
    ...columns.map((name): NamedEffect => ({ kind: 'column', name })),
    ...caches.map(({ to }): NamedEffect => ({ kind: 'role', name: roleOfNode(to) })),
    ...calls.map((call) => effectOfCall(routeOfCall(call), call)),
  ]);
}
