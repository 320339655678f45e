/** Selects how long a run's system took to recover after its faults were healed. */
import { isCalm, type StepResult } from '../../../core/findings/sweep-table.ts';
import type { Report } from '../../model.ts';

export interface Recovery {
  /** Undefined for the single recovery of a run with random faults. */
  readonly step: string | undefined;
  readonly seconds: number;
}

export interface Recoveries {
  /** The slowest first, and one for each step. */
  readonly measured: readonly Recovery[];
  /** The steps that ended without a recovery, which may well be the slowest. */
  readonly unconfirmed: readonly string[];
}

export function recoveriesOf(
  report: Pick<Report, 'sweep' | 'phases' | 'faults' | 'checks'>,
): Recoveries {
  if (report.sweep === undefined) return { measured: finalRecovery(report), unconfirmed: [] };
  const rows = report.sweep.filter((row) => !isCalm(row));
  const timed = rows.filter(({ recoverySeconds }) => recoverySeconds !== undefined);
  const unconfirmed = rows.filter(
    ({ outcome, recoverySeconds }) =>
      recoverySeconds === undefined && (outcome === 'violation' || outcome === 'undecided'),
  );
  return {
    measured: Array.from(
      Map.groupBy(timed, ({ id }) => id),
      ([step, same]) => ({ step, seconds: Math.max(...same.map(slowestIn)) }),
    ).toSorted((a, b) => b.seconds - a.seconds),
    unconfirmed: [...new Set(unconfirmed.map(({ id }) => id))],
  };
}

/** A step may recover several times, and `recoverySeconds` is only the last. */
const slowestIn = ({ recoverySeconds = 0, slowRecovery }: StepResult): number =>
  Math.max(recoverySeconds, slowRecovery?.seconds ?? 0);

/** The phase `recover` also ends if the system never recovers, so the checker must confirm it. */
function finalRecovery({ phases, faults, checks }: Parameters<typeof recoveriesOf>[0]): Recovery[] {
  const phase = phases.find(({ name }) => name === 'recover');
  const isConfirmed = checks.some(
    ({ checker, verdict }) => checker === 'availability' && verdict === 'valid',
  );
  const hadFault = faults.some(({ outcome }) => outcome === 'installed');
  return phase && isConfirmed && hadFault
    ? [{ step: undefined, seconds: (phase.endUs - phase.startUs) / 1e6 }]
    : [];
}
