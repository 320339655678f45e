/** Warns of an audit in a cluster's sweep that could not read its sample. */
import { counted } from '../../../checkers/claims/shown.ts';
import { gradeOf } from '../../core/findings/grades.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { auditIn, type StepSpan, sweepMarks } from '../../core/history/sweep-spans.ts';

/** Damage that outlasted the recovery bound is a violation, which a checker reports. */
export function auditFindings(span: StepSpan): Finding[] {
  const damage = sweepMarks(span.marks, 'sweep-damage');
  const audit = auditIn(span);
  if (damage.length > 0 || audit === undefined || audit.writtenKeys === 0) return [];
  if (audit.keys > 0 && audit.unreadKeys === 0) return [];
  const unread = audit.keys === 0 ? 'any key' : counted(audit.unreadKeys, 'key');
  const summary = `the audit could not read ${unread}`;
  return [
    { type: 'audit-incomplete', ...gradeOf({ harm: 'none' }), summary, step: span.id, entries: [] },
  ];
}
