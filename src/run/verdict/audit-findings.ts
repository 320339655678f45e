/** Turns what the audits of a cluster's sweep have recorded into findings. */
import { counted, shownList } from '../../../checkers/claims/shown.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { auditIn, type StepSpan, sweepMarks } from '../../core/history/sweep-spans.ts';

/** Damage that outlasted the recovery bound is a violation. An incomplete audit is a warning. */
export function auditFindings(span: StepSpan): Finding[] {
  const damage = damageIn(span);
  const audit = auditIn(span);
  if (damage.length > 0 || audit === undefined || audit.writtenKeys === 0) return damage;
  if (audit.keys > 0 && audit.unreadKeys === 0) return [];
  const unread = audit.keys === 0 ? 'any key' : counted(audit.unreadKeys, 'key');
  const summary = `the audit could not read ${unread}`;
  return [
    { type: 'audit-incomplete', kind: 'note', warning: true, summary, step: span.id, entries: [] },
  ];
}

const damageIn = ({ id, marks, fromNs }: StepSpan): Finding[] =>
  sweepMarks(marks, 'sweep-damage').map(({ type, keys, seconds, error, entries, ...mark }) => {
    // The mark comes from a file, so its fields may have any type.
    const names = [keys].flat().map(String);
    const subject = `${counted(names.length, 'key')} (${shownList(names)})`;
    return {
      type: String(type),
      kind: 'liveness',
      summary:
        type === 'diverged-after-step'
          ? `the nodes disagreed about ${subject} for ${seconds} s after recovery, without any write to them`
          : `${subject} could not be read at any node for ${seconds} s after recovery, while other keys could: ${error}`,
      step: id,
      entries: [mark.index, ...[entries ?? []].flat().filter(Number.isInteger)],
      details: { fromNs, toNs: mark.timeNs },
    };
  });
