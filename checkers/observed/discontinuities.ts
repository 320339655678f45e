/** Finds the faults of a run after which a correct node may have forgotten something. */
import { evidenceOf } from '../../src/core/faults/evidence.ts';
import { type NemesisTraits, nemesisTraitsOf } from '../../src/core/faults/nemesis-traits.ts';
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import { type Entry, type History, isNemesis } from '../../src/core/history/entry.ts';

export interface Discontinuity {
  /**
   * `opaque`: a user's code may have restarted or emptied any node without dsp's knowledge.
   * `reset`: the user declares that it does.
   */
  readonly kind: NonNullable<NemesisTraits['discontinuity']> | 'opaque' | 'reset';
  readonly family: string;
  /** For a declared change of members, the node that it removes or adds. */
  readonly member?: string | undefined;
  /** In the traces' time. */
  readonly fromNs: number;
  readonly untilNs: number;
}

const memberChange = 'member-change';

export function discontinuitiesIn(history: History): readonly Discontinuity[] {
  const { originNs } = history.header;
  return faultTimeline(marksIn(history)).flatMap((fault) => {
    const kind = kindOf(fault);
    if (kind === undefined || fault.outcome === 'skipped') return [];
    const fromNs = originNs + fault.start.invoke.timeNs;
    const { family, evidence } = fault;
    const [member] = family === memberChange ? Object.keys(evidence.after ?? {}) : [];
    return [{ kind, family, member, fromNs, untilNs: originNs + fault.healedNs }];
  });
}

/** Whether an entry of a growing history belongs to such a fault. */
export const startsDiscontinuity = ({ process, f, value }: Entry): boolean =>
  isNemesis(process) &&
  f === 'start' &&
  kindOf({ family: process.slice('nemesis:'.length), evidence: evidenceOf(value) }) !== undefined;

function kindOf({
  family,
  evidence,
}: Pick<Fault, 'family' | 'evidence'>): Discontinuity['kind'] | undefined {
  if (evidence.keepsState !== undefined) return evidence.keepsState ? undefined : 'reset';
  if (family === memberChange) return 'leaving';
  return evidence.custom === true ? 'opaque' : nemesisTraitsOf(family).discontinuity;
}
