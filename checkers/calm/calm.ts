/**
 * The `calm` checker: without faults, the system stays within the bounds that it states. No other
 * check catches a system that is slow, fails a quarter of its operations or never goes idle.
 */
import { idleTraffic, type IdleTraffic } from '../../src/core/model/calm.ts';
import { fields } from '../../src/core/data/fields.ts';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import { type Finding, invalid, valid } from '../../src/core/findings/verdict.ts';
import type { NamedChecker } from '../spec.ts';
import { beforeFaults, harshConditions } from './before-faults.ts';
import { firstReads, notCompared } from './first-reads.ts';

export const calm: NamedChecker = {
  name: 'calm',
  description: 'without faults, the system is as fast, reliable and quiet as it states',
  spec: { checker: 'calm' },
  check({ history }) {
    const marks = marksIn(history);
    // Each part is a finding, or the summary of a bound that held.
    const parts = [
      ...beforeFaults(marks, history),
      ...firstReads(marks, history),
      ...checkIdleTraffic(marks),
    ];
    const findings = parts.filter((part) => typeof part !== 'string');
    return {
      checker: 'calm',
      verdict: findings.length === 0 ? valid : invalid('liveness'),
      summary: findings[0]?.summary ?? (parts.filter(isString).join('; ') || noBounds),
      findings,
      // The promise `calm` is held only if this counts every declared bound.
      figures: { boundsJudgedMax: parts.filter((part) => !isUnjudged(part)).length },
      ...(parts.length === 0 && { judged: 0 }),
    };
  },
};

const isUnjudged = (part: unknown): boolean => part === harshConditions || part === notCompared;

const noBounds = 'the system states no bounds for a calm cluster';

const isString = (part: unknown): part is string => typeof part === 'string';

/** Checks how many messages the nodes sent each other while no client was active. */
function checkIdleTraffic(marks: readonly Entry[]): (string | Finding)[] {
  const mark = marks.find(({ process, f }) => process === phaseProcess && f === idleTraffic);
  const { perSecond, seconds, max } = fields(mark?.value) as Partial<IdleTraffic>;
  if (mark === undefined || typeof perSecond !== 'number' || typeof max !== 'number') return [];
  if (perSecond <= max) return [`idle nodes sent ${grouped(perSecond)} messages a second`];
  const summary = `without any client, the nodes sent each other at least ${grouped(perSecond)} messages in each of ${seconds} seconds; the bound is ${grouped(max)}`;
  return [{ type: 'never-idle', kind: 'liveness', summary, entries: [mark.index] }];
}
