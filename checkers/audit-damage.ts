/**
 * Reads the damage that the audits of a cluster's sweep have recorded. The checker that finds the
 * same damage at the end of a run reports it, so that it has one fingerprint wherever it is seen.
 */
import { present } from '../src/core/data/present.ts';
import type { Finding } from '../src/core/findings/verdict.ts';
import type { Entry, Key } from '../src/core/history/entry.ts';
import { sweepMarks } from '../src/core/history/sweep-spans.ts';
import type { AuditDamage } from '../src/core/model/sweep.ts';
import { nsPerSecond } from '../src/core/time.ts';
import { counted, shownList } from './claims/shown.ts';

export const auditDamageIn = (
  marks: readonly Entry[],
  type: AuditDamage['type'],
  witnessOf?: (keys: readonly Key[], markIndex: number) => number | undefined,
): Finding[] =>
  sweepMarks(marks, 'sweep-damage')
    .filter((mark) => mark.type === type)
    .map(({ keys, seconds, error, entries, index, timeNs }) => {
      // The mark comes from a file, so its fields may have any type.
      const names = [keys].flat().map(String);
      const subject = `${counted(names.length, 'sampled key')} (${shownList(names)})`;
      const finding: Finding = {
        type,
        kind: 'liveness',
        summary:
          type === 'not-converged'
            ? `the nodes disagreed about ${subject} for ${seconds} s after recovery`
            : `${subject} could not be read for ${seconds} s after recovery: ${error}`,
        entries: [entries ?? []]
          .flat()
          .filter((entry) => Number.isInteger(entry) && entry >= 0 && entry < index),
        details: { markIndex: index, fromNs: timeNs - Number(seconds) * nsPerSecond, toNs: timeNs },
      };
      const firstWitness = witnessOf?.([keys ?? []].flat(), index);
      return Object.assign(finding, present({ firstWitness }));
    });
