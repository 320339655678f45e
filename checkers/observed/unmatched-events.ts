/** The notes on a rule's events that no line has matched, although one came close. */
import { fields } from '../../src/core/data/fields.ts';
import { notTested } from '../../src/core/findings/effect-notes.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { eventsOfRule, type PlannedRule } from '../../src/core/model/event-rules.ts';
import type { Trace } from '../../src/core/model/trace.ts';

export function unmatchedNotes(rule: PlannedRule, trace: Trace): Finding[] {
  const events = [...(trace.remains ?? trace).of('event-unmatched')];
  const byName = new Map(events.map(({ name, nearest }) => [name, nearest]));
  return [...byName]
    .filter(([name]) => eventsOfRule(rule).includes(name))
    .map(([name, nearest]) => ({
      type: notTested,
      kind: 'note',
      summary: `rule ${rule.name}: no line matched ${name}; nearest is ${nearest}`,
      entries: [],
      details: { unmatched: name, nearest },
    }));
}

export const isUnmatchedNote = ({ type, details }: Finding): boolean =>
  type === notTested && 'unmatched' in fields(details);
