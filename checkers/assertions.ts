/**
 * The `assertions` checker: no `always` in a node was false, and no `unreachable` was reached.
 * These are calls of dsp's assertion library inside the system under test. The run records each
 * failure, and the totals, as marks in the history.
 */
import { gradeOf } from '../src/core/findings/grades.ts';
import {
  assertionFailed,
  type FailedNodeAssertion,
  totalsIn,
} from '../src/core/model/assertions.ts';
import { fields } from '../src/core/data/fields.ts';
import { marksIn } from '../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { messageTitle } from '../src/core/text/log-message.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  unknown,
  valid,
} from '../src/core/findings/verdict.ts';
import { counted } from './claims/shown.ts';
import type { NamedChecker } from './spec.ts';

export const assertions: NamedChecker = {
  name: 'assertions',
  description: 'no assertion inside a node was violated',
  spec: { checker: 'assertions' },
  check({ history }) {
    const marks = marksIn(history);
    const findings = marks
      .filter(({ process, f }) => process === phaseProcess && f === assertionFailed)
      .map(({ index, value }) => assertionFinding(fields(value), [index]));
    const [first] = findings;
    const outcome = first
      ? { verdict: invalid('safety'), summary: first.summary }
      : withoutViolation(marks);
    return { checker: 'assertions', ...outcome, findings };
  },
};

export function assertionFinding(
  { kind, message = '', node = 'a node', place, details }: Partial<FailedNodeAssertion>,
  entries: readonly number[],
): Finding {
  const problem = kind === 'unreachable' ? 'was reached' : 'is false';
  const where = `in ${node}${place === undefined ? '' : ` at ${place}`}`;
  return {
    type: 'violated',
    title: typeof message === 'string' ? messageTitle(message) : '',
    ...gradeOf({ harm: 'broken-invariant' }),
    summary: `${kind ?? 'always'} "${message}" ${problem} ${where}${details ? `: ${details}` : ''}`,
    entries,
  };
}

/**
 * Returns the result if no failure was recorded. It is `unknown` if an assertion call checks
 * nothing (`misused`) or a node's file of assertions is damaged.
 */
function withoutViolation(marks: readonly Entry[]): Omit<CheckResult, 'checker' | 'findings'> {
  const { evaluated = 0, goals, damaged, misused } = totalsIn(marks);
  if (typeof misused === 'string') return { verdict: unknown('check-failed'), summary: misused };
  if (damaged !== undefined)
    return {
      verdict: unknown('torn'),
      summary: `a line in nodes/${damaged}/assertions cannot be read or was overwritten by another process, and may be a violation`,
    };
  if (!Array.isArray(goals))
    return { verdict: valid, summary: 'no node reported an assertion', judged: 0 };
  // The other kinds should hold at least once in a run. Missing them is not a violation.
  const coverageGoals = goals.map(fields).filter(({ kind }) => kind !== 'always');
  const met = coverageGoals.filter(({ isMet }) => isMet === true).length;
  const ofGoals = `; ${met} of ${coverageGoals.length} that should sometimes hold did`;
  return {
    verdict: valid,
    summary: `${counted(evaluated, 'assertion')} always held${coverageGoals.length > 0 ? ofGoals : ''}`,
  };
}
