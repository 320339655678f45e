/** The `loops` checker: without a fault, no crashes, elections or snapshots keep repeating. */
import { fields } from '../../src/core/data/fields.ts';
import { gradeOf, type Grade, verdictOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { eachEntry, type HistoryEntries, marksIn } from '../../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { hasFixedBound, patienceSeconds, type Plan } from '../../src/core/model/plan.ts';
import { soleRole } from '../../src/core/model/topology.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import {
  booleanOption,
  numberOption,
  type RawCheckerOptions,
  readCheckerOptions,
} from '../claims/options.ts';
import { describeExit } from '../exit-marks.ts';
import type { NamedChecker } from '../spec.ts';
import { evidenceFilter } from './calm-stretches.ts';
import { crashLoops } from './failed-starts.ts';
import { type Loop, type LoopOptions, loopsIn } from './find-loops.ts';
import { loopLimits, seriesIn } from './series.ts';

export const loopsChecker = 'loops';

export const loopOptionsOf = (plan: Plan): LoopOptions => ({
  boundSeconds: hasFixedBound(plan) ? plan.recoveryBoundSeconds : patienceSeconds,
  catchUp: plan.promises?.values.catchUp !== false,
});

export function loopsFrom(given: RawCheckerOptions): NamedChecker {
  const readers = { boundSeconds: numberOption, catchUp: booleanOption };
  const read = readCheckerOptions(loopsChecker, given, readers);
  const options = { boundSeconds: patienceSeconds, catchUp: true, ...read };
  return {
    name: loopsChecker,
    description: 'without a fault, no crashes, elections or installed snapshots keep repeating',
    spec: { checker: loopsChecker, options: given },
    check({ history }) {
      const marks = marksIn(history);
      const loops = mayHaveLoop(marks) ? loopsIn(evidenceIn(history), options) : [];
      const findings = [
        ...crashLoops(marks, history, options.boundSeconds),
        ...loops.map((loop) => findingOf(loop, marks, options)),
      ];
      const decisive = findings.find(({ kind, undecided }) => kind !== 'note' || undecided);
      return {
        checker: loopsChecker,
        verdict: verdictOf(findings),
        summary: decisive?.summary ?? 'nothing harmful kept repeating without a fault',
        findings,
      };
    },
  };
}

/** Spares most runs a pass over the clients' entries. */
const mayHaveLoop = (marks: readonly Entry[]): boolean =>
  seriesIn(marks).some((series) => series.marks.length >= loopLimits[series.type].countMin);

const evidenceIn = (history: HistoryEntries): Entry[] =>
  eachEntry(history).filter(evidenceFilter()).toArray();

export function gradeOfLoop({ type, isHarmful }: Loop, { catchUp }: LoopOptions): Grade {
  const harm = type === 'restart-loop' ? 'crash' : 'stall';
  const isDeclared = type === 'snapshot-loop' && !catchUp;
  return gradeOf({ harm: isHarmful ? harm : 'none', isDeclared });
}

function findingOf(loop: Loop, marks: readonly Entry[], options: LoopOptions): Finding {
  const grade = gradeOfLoop(loop, options);
  const first = loop.marks[0]!;
  const last = loop.marks.at(-1)!;
  const seconds = Math.round((last.timeNs - first.timeNs) / nsPerSecond);
  const often = `${loop.marks.length} times in ${seconds} s without a fault`;
  const role = loop.type === 'election-loop' ? loop.subject : roleOfNode(loop.subject, marks);
  const common = { ...grade, entries: [first.index, last.index] };
  // No period is given, because a busy host excuses no crash.
  if (loop.type === 'restart-loop') {
    const { node, title, cause } = describeExit(last);
    const summary = `node ${node} crashed and was restarted ${often}: ${cause}`;
    return { type: loop.type, title: `${role}: ${title}`, summary, ...common };
  }
  const what =
    loop.type === 'election-loop'
      ? `${role === soleRole ? 'the cluster' : role} elected a leader`
      : `${loop.subject} logged ${loop.name}`;
  return {
    type: grade.kind === 'note' ? 'repeating-event' : loop.type,
    title: role,
    summary: `${what} ${often}`,
    details: { fromNs: first.timeNs, toNs: last.timeNs },
    ...common,
  };
}

function roleOfNode(node: string, marks: readonly Entry[]): string {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const roles = [fields(load?.value)['roles']].flat().map(fields);
  const name = roles.find(({ nodes }) => Array.isArray(nodes) && nodes.includes(node))?.['name'];
  return typeof name === 'string' ? name : soleRole;
}
