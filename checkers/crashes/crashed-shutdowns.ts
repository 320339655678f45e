/**
 * Finds the nodes that had a memory fault while they shut down. dsp expects their exit, so only the
 * evidence of the `restart` nemesis shows it. Any other crash of a shutdown shows in the log.
 */
import { isExcusedBy } from '../../src/core/faults/excuses.ts';
import { shutdownsIn } from '../../src/core/faults/restarts.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { crashOfExit } from '../../src/core/text/exit-crash.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { ExcusePeriod } from './excuse-periods.ts';

export function crashedShutdowns(
  marks: readonly Entry[],
  originNs: number,
  periodsOf: (node: string) => readonly ExcusePeriod[],
): Finding[] {
  return shutdownsIn(marks).flatMap(({ node, how, signal, atNs, tookMs, index }): Finding[] => {
    const crash = crashOfExit({ how, error: undefined }, []);
    if (crash.symptom !== 'memory-fault' && crash.symptom !== 'bus-error') return [];
    const exitNs = atNs - originNs + tookMs * nsPerMs;
    const present = periodsOf(node).filter(
      ({ fromNs, toNs }) => fromNs <= exitNs && exitNs <= toNs,
    );
    if (present.some(({ cause }) => isExcusedBy(cause, crash))) return [];
    return [
      {
        type: 'unexpected-exit',
        title: `${how}: during a shutdown`,
        ...gradeOf({ harm: 'crash' }),
        summary: `node ${node} crashed while it shut down after ${signal}: ${how}`,
        entries: [index],
      },
    ];
  });
}
