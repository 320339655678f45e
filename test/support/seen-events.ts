/** Events as dsp records them for a server, and the results of invariants over them. */
import { type CheckResult, invalid, unknown, valid } from '../../src/core/findings/verdict.ts';
import type { Seen, Traced } from '../../src/core/model/trace.ts';

export const inStatus = { source: 'status', stream: 'status' } as const;

/** A line of stderr in the node's first start, unless `seen` says otherwise. */
export const seenAt = (
  seconds: number,
  node: string,
  event: string,
  fields: object,
  seen: Partial<Seen> = {},
): Traced =>
  ({
    node,
    number: 0,
    timeNs: Math.round(seconds * 1e9),
    event,
    ...fields,
    seen: { source: 'log', stream: 'stderr', start: 1, sinceNs: 0, ...seen },
  }) as Traced;

export const startedAt = (seconds: number, node: string, start: number): Traced =>
  seenAt(seconds, node, 'started', { incarnation: start }, { source: 'dsp', stream: 'dsp', start });

export function twoLeaders(events: readonly Traced[]): CheckResult {
  const checker = 'one-leader-per-generation';
  const summary = `${events.map(({ node }) => node).join(' and ')} both led`;
  return {
    checker,
    pattern: 'leader-and-followers',
    verdict: invalid('safety'),
    summary,
    findings: [{ type: checker, kind: 'safety', summary, entries: [], details: { events } }],
  };
}

/** One invariant has had no data, and one has held. */
export const generationChecks: readonly CheckResult[] = [
  {
    checker: 'one-vote-per-generation',
    pattern: 'generation-clock',
    verdict: unknown('vacuous'),
    notApplicable: true,
    summary: 'no votes',
    lacked: ['the event vote-received'],
    findings: [],
  },
  {
    checker: 'generation-never-goes-back',
    pattern: 'generation-clock',
    verdict: valid,
    summary: '7 generations',
    findings: [],
  },
];
