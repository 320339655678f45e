/** Says for each endpoint of recorded traffic whether it was tested, and if not, why. */
import type { EndpointCoverage, TrafficCoverage } from '../../../core/model/explore.ts';
import type { TrafficWalk } from './walk.ts';

/** What the survey and the trials have made of the endpoints that change something. */
export interface EndpointResults {
  readonly tested: ReadonlySet<string>;
  /** The reasons of those that were meant to be tested. */
  readonly untested: ReadonlyMap<string, string>;
}

export function trafficCoverageOf(
  { tally, names, candidates, schemaChangers }: TrafficWalk,
  { tested, untested }: EndpointResults,
): TrafficCoverage {
  function coverageOf(endpoint: string): EndpointCoverage {
    if (tested.has(endpoint)) return { endpoint, status: 'tested' };
    const why = untested.get(endpoint);
    if (why !== undefined) return { endpoint, status: 'not-tested', why };
    const { successes, replayed, mismatch } = tally.writes.get(endpoint)!;
    if (successes === 0)
      return { endpoint, status: 'no-change', why: 'it is always refused in the recording' };
    if (replayed === 0) return { endpoint, status: 'not-replayed', why: mismatch! };
    if (schemaChangers.has(endpoint))
      return { endpoint, status: 'not-tested', why: 'it changes the schema' };
    if (!candidates.byEndpoint.has(endpoint))
      return { endpoint, status: 'not-tested', why: 'it comes only before a change of the schema' };
    return { endpoint, status: 'no-change', why: 'it changes nothing that is compared' };
  }
  const recorded = new Set([...tally.writes.keys(), ...tested, ...untested.keys()]);
  const missing = names.operations.unvisited;
  return {
    requests: tally.requests,
    replayed: tally.replayed,
    endpoints: [
      ...[...recorded].toSorted().map(coverageOf),
      ...missing.map((endpoint): EndpointCoverage => ({ endpoint, status: 'not-recorded' })),
    ],
  };
}

/** Paths that only behave alike may have different handlers, of which just one was tested. */
export const describeMerges = ({ names, candidates }: TrafficWalk): string[] =>
  [...names.merged]
    .filter(([endpoint]) => candidates.byEndpoint.has(endpoint))
    .map(
      ([endpoint, [example]]) =>
        `each path of ${endpoint} separately, such as ${example}: they ran the same statements (--openapi names the endpoints)`,
    );
