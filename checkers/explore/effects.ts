/** The effects of an execution, its rows and its outside calls, named as in declarations. */
import type { Observation, Statement } from '../../src/core/model/explore.ts';
import type { CallReceipt, NamedEffect } from '../../src/core/model/intent.ts';
import { isMail, isServiceCall } from '../../src/wire/protocols/registry.ts';
import { briefOf } from '../../src/wire/brief.ts';
import { callEffect, roleOfNode } from '../intent/effect-names.ts';
import { hasNewId, nameNewObjects, reportsCreation } from '../intent/responses.ts';
import { essential, type RowFact } from './facts.ts';

export const effectOfFact = ({ column, name }: RowFact): NamedEffect => ({
  kind: column === '' ? 'table' : 'column',
  name,
});

/** `route` is a key of `effectiveCalls`. A mail is named after its server. */
export const effectOfCall = (route: string, { protocol, to }: Statement): NamedEffect =>
  isMail(protocol) ? { kind: 'role', name: roleOfNode(to) } : callEffect(route);

const effectsOfCalls = (run: Pick<Observation, 'statements'>): NamedEffect[] =>
  Array.from(effectiveCalls(run), ([route, [call]]) => effectOfCall(route, call!));

export function effectsOfRun(
  run: Observation & { readonly facts: readonly RowFact[] },
): NamedEffect[] {
  const byName = new Map(essential(run.facts).map((fact) => [fact.name, fact]));
  return [...byName.values().map(effectOfFact), ...effectsOfCalls(run)];
}

/** What the responses to one route show. Takes its calls in each execution of the same request. */
export function receiptOfCalls(
  executions: readonly (readonly Statement[])[],
): CallReceipt | undefined {
  const unkeyed = executions.flat().filter(({ hasIdempotencyKey }) => !hasIdempotencyKey);
  if (unkeyed.length === 0) return undefined;
  const results = unkeyed.filter(({ isError }) => !isError).map(({ result = '' }) => result);
  const usualCount = Math.max(...executions.map(({ length }) => length));
  if (nameNewObjects(results, usualCount)) return 'acted';
  // A receiver that recognises the request returns the same object again, but so does a stub.
  const isSameObject = unkeyed.every(({ text, parameters, result = '' }) =>
    hasNewId(result, `${text} ${parameters.join(' ')}`),
  );
  return results.some(reportsCreation) && !isSameObject ? 'acted' : 'unclear';
}

/**
 * The successful mails, POSTs and PATCHes, by route without ids. PUT and DELETE are idempotent by
 * definition, and calls with the same idempotency key count once. A callback is not the service's.
 */
export function effectiveCalls({
  statements,
}: Pick<Observation, 'statements'>): Map<string, Statement[]> {
  const calls = statements
    .filter(({ isCallback }) => !isCallback)
    .filter(({ protocol, text }) => isServiceCall(protocol) && /^(POST|PATCH|SEND) /.test(text))
    .filter(({ replacedStatus, result }) => String(replacedStatus ?? result).startsWith('2'))
    // Key the calls so that the Map below merges those with an idempotency key and equal digests.
    .map((call) => [call.hasIdempotencyKey ? call.digest : call, call] as const);
  return Map.groupBy(new Map(calls).values(), routeOfCall);
}

export function routeOfCall({ to, text }: Statement): string {
  // Replace ids with `_`: path segments that have a digit or are long, except versions like `v2`.
  const route = briefOf('http', text).replaceAll(/(?<=\/)(?!v\d\b)([^/]*\d[^/]*|[^/]{20,})/g, '_');
  return `${roleOfNode(to)} ${route}`;
}
