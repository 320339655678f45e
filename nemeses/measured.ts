/**
 * Records in the history whether each fault hit something. A fault that has hit nothing when it is
 * installed is `pending`, and is measured again right before it is healed.
 */
import { messageOf } from '../src/core/errors.ts';
import type { FaultEffect, FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';

/** Wraps a nemesis so that its reports have `effect`. The wrapper has state: use one per run. */
export function measured(nemesis: Nemesis): Nemesis {
  /** The measurement of the current fault, if that has hit nothing yet. */
  let pending: FaultReport['measure'];
  return {
    ...nemesis,
    async apply(operation, cluster, clients) {
      pending = undefined;
      const report = await nemesis.apply(operation, cluster, clients);
      if (report.measure === undefined) return report;
      const effect = await measureSafely(report.measure);
      if (effect.hit) return { ...report, effect };
      pending = report.measure;
      return { ...report, effect: 'pending' };
    },
    async heal(cluster, clients) {
      const measure = pending;
      pending = undefined;
      if (measure === undefined) return nemesis.heal(cluster, clients);
      const effect = await measureSafely(measure);
      return { ...(await nemesis.heal(cluster, clients)), effect };
    },
  };
}

/** Runs a measurement, and reports its failure as a miss so that it cannot prevent healing. */
const measureSafely = (measure: () => Promise<FaultEffect>): Promise<FaultEffect> =>
  measure().catch((error: unknown) => ({
    hit: false,
    why: `its effect could not be measured: ${messageOf(error)}`,
  }));
