/** Hand-written observations for tests. An event arrives a minute after the one before it. */
import type { Untimed } from '../../nodes/patterns/trace.fixture.ts';
import { type Seen, type Traced, traceOf } from '../../src/core/model/trace.ts';
import type { InvariantResult } from '../../src/core/seams/invariant.ts';
import type { DeclaredPatterns } from '../../src/core/seams/observed-invariant.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { allPatterns, declaredInvariants } from './declared.ts';
import type { Discontinuity } from './discontinuities.ts';

/** By default a JSON line on stdout. */
export type Step = Untimed & { readonly how?: Partial<Seen> };

export const via = (how: Partial<Seen>, ...steps: readonly Step[]): Step[] =>
  Array.from(steps, (step) => ({ ...step, how: { ...step.how, ...how } }));

export const polled = (...steps: readonly Step[]): Step[] =>
  via({ source: 'status', stream: 'status' }, ...steps);

export const start = (node: string, disk = 0): Step =>
  ({ node, event: 'started', how: { source: 'dsp', stream: 'dsp', disk } }) as Step;

interface Setting {
  readonly patterns?: DeclaredPatterns;
  /** It lasts for the whole run. */
  readonly fault?: Discontinuity['kind'];
  /** Changes that fault. */
  readonly details?: Partial<Discontinuity>;
}

/** n1, n2 and n3 are started first. */
export function judge(
  name: string,
  steps: readonly Step[],
  { patterns = allPatterns, fault, details }: Setting = {},
): InvariantResult {
  const processes = new Map<string, { start: number; sinceNs: number }>();
  const all = [start('n1'), start('n2'), start('n3'), ...steps];
  const events = Array.from(all, ({ how, ...event }, number) => {
    const timeNs = number * 60 * nsPerSecond;
    if (event.event === 'started')
      processes.set(event.node, {
        start: (processes.get(event.node)?.start ?? 0) + 1,
        sinceNs: timeNs,
      });
    const position = how?.source === 'status' ? { sinceNs: timeNs - 1 } : { line: number };
    const seen = {
      source: 'json',
      stream: 'stdout',
      ...processes.get(event.node),
      ...position,
      ...how,
    };
    return { ...event, number, timeNs, seen } as Traced;
  });
  const faults = fault
    ? [{ kind: fault, family: 'compact', fromNs: 0, untilNs: Infinity, ...details }]
    : [];
  return declaredInvariants(patterns, faults)
    .find((each) => each.name === name)!
    .check(traceOf(events));
}
