/** Reports lost writes for a checker that cannot tell them from stale reads. */
import { unfinishedNote } from '../../src/core/findings/unfinished-check.ts';
import type { CheckResult, Finding } from '../../src/core/findings/verdict.ts';
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { durationText } from '../../src/core/text/duration.ts';
import { violation } from '../claims/findings.ts';
import { counted, truncatedJson } from '../claims/shown.ts';
import { BudgetEnded, type Meter, meterOf } from '../meter.ts';
import type { NamedChecker } from '../spec.ts';
import {
  firstLossOfEachStep,
  type LostWrite,
  lostWritesIn,
  type StoredType,
} from './lost-writes.ts';

/** The checker, extended with findings of the type `lost-write`. */
export const reportingLostWrites = (checker: NamedChecker, type: StoredType): NamedChecker => ({
  ...checker,
  check(input, budget, found) {
    const meter = meterOf(budget);
    const extend = (result: CheckResult) => withLostWrites(result, input.history, type, meter);
    const result = checker.check(input, budget, found);
    return result instanceof Promise ? result.then(extend) : extend(result);
  },
});

/** The findings that a stale read and a lost write have in common. */
const staleReadTypes = /^(counter-too-low|cyclic-versions)$|-(realtime|process)$/;

function withLostWrites(
  result: CheckResult,
  history: HistoryEntries,
  type: StoredType,
  meter: Meter,
): CheckResult {
  const mayHideLoss = ({ kind, type: name }: Finding): boolean =>
    kind === 'safety' && staleReadTypes.test(name);
  if (!result.findings.some(mayHideLoss)) return result;
  try {
    const losses = lostWritesIn(history, type, meter);
    const added = firstLossOfEachStep(losses, history).map((loss) =>
      lostWriteFinding(loss, losses.length),
    );
    return { ...result, findings: [...result.findings, ...added] };
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    return { ...result, findings: [...result.findings, unfinishedNote()] };
  }
}

/** `keyCount` is the number of keys that lost a write in the whole run. */
export function lostWriteFinding({ write, read, misses }: LostWrite, keyCount: number): Finding {
  const ofKey = write.key === undefined ? '' : ` of key ${write.key}`;
  const delay = durationText(read.operation.callNs - write.operation.returnNs);
  const summary = `lost write${ofKey}: client ${read.operation.process} read ${truncatedJson(read.value)}, ${delay} after the write of ${truncatedJson(write.value)} was acknowledged`;
  const nodes = [...new Set(misses.flatMap(({ node }) => node ?? []))].toSorted();
  const where = nodes.length === 0 ? '' : ` at ${nodes.join(', ')}`;
  const others = keyCount > 1 ? `; ${counted(keyCount, 'key')} lost a write` : '';
  return {
    ...violation('lost-write', summary, [read.operation, write.operation]),
    story: [
      `It stayed missing${where} through the final reads, while later writes were visible${others}.`,
    ],
  };
}
