/** Reports faults of links that applied to connections, but perhaps not to datagrams. */
import { fields } from '../../src/core/data/fields.ts';
import { evidenceOf } from '../../src/core/faults/evidence.ts';
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Entry } from '../../src/core/history/entry.ts';

export const missedDatagrams = 'missed-datagrams';

/** One note for the run. `marks` are the entries of nemeses and phases. */
export function missedDatagramNotes(marks: readonly Entry[]): Finding[] {
  const faults = faultTimeline(marks).filter((fault) => whyMissed(fault) !== undefined);
  const [first] = faults;
  if (first === undefined) return [];
  const nemeses = [...new Set(faults.map(({ family }) => family))];
  return [
    {
      type: missedDatagrams,
      ...gradeOf({ harm: 'none' }),
      title: 'faults of links may have missed UDP',
      summary: `${nemeses.join(', ')} may have missed datagrams: ${whyMissed(first)}`,
      entries: [first.start.invoke.index],
      details: { nemeses, faults: faults.length },
    },
  ];
}

/** The evidence of `succession` is a list of terms, each with the evidence of its cut. */
function whyMissed({ evidence, start }: Fault): string | undefined {
  const terms = fields(start.completion?.value)['evidence'];
  const cuts = Array.isArray(terms)
    ? terms.map((term) => evidenceOf({ evidence: fields(term)['cut'] }))
    : [];
  return [evidence, ...cuts].map((each) => each.missedDatagrams).find((why) => why !== undefined);
}
