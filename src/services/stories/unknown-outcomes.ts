/**
 * Warns when dsp cannot tell which action broke an invariant. If the invariant names only a key,
 * any action on that key may be responsible. Two that overlapped suggest a race, but one that a
 * fault cut off halfway is just as likely.
 */
import { actionMarks } from '../../core/model/action-marks.ts';
import { fields } from '../../core/data/fields.ts';
import { marksIn } from '../../core/history/entry-columns.ts';
import type { History } from '../../core/history/entry.ts';
import { mayHaveWritten } from '../../../checkers/actions/suspects.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import { grouped } from '../../core/text/numbers.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { RecordedAction } from './action.ts';

/**
 * The warning, for a story that shows the actions in `shown`. Undefined if the invariant names
 * these actions by their ids, or if no other action on their key has an unknown outcome.
 */
export function unknownOutcomesSentence(
  { type, details }: Finding,
  shown: readonly RecordedAction[],
  performed: readonly PerformedAction[],
  history: History,
): string | undefined {
  if (type !== 'invariant-broken') return undefined;
  const { markIndex } = fields(details);
  const mark = actionMarks(marksIn(history), 'invariant').find(({ index }) => index === markIndex);
  // All values in the rows that the invariant rejected, which may be keys and action ids.
  const rejectedValues = new Set<unknown>([mark?.failure?.rows ?? []].flat(2));
  const { key } = shown[0]!;
  // A number that equals the key is not a mention of the action with that id.
  if (shown.every(({ id }) => rejectedValues.has(id) && String(id) !== String(key)))
    return undefined;
  const cutOff = performed.filter(
    (each) =>
      each.key === key &&
      each.outcome === 'info' &&
      each.index < (mark?.index ?? Infinity) &&
      mayHaveWritten(each) &&
      !shown.some(({ id }) => id === each.id),
  );
  const [first] = cutOff;
  if (first === undefined) return undefined;
  const name = `${first.action} ${first.id}`;
  const others =
    cutOff.length === 1
      ? `${name} on key ${key} has an unknown outcome`
      : `${grouped(cutOff.length)} other actions on key ${key} have an unknown outcome, from ${name} on`;
  return `dsp cannot tell which action broke it: ${others}. If --nemesis none passes, suspect work that a fault cut off halfway.`;
}
