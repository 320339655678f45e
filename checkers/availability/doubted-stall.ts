/** Grades a missed deadline that dsp, the host or a setting may have caused. */
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';

export const doubtedStall = (finding: Finding, reason: string): Finding => ({
  ...finding,
  ...gradeOf({ harm: 'stall', isInDoubt: true }),
  summary: `${finding.summary}; ${reason}`,
});
