/** A write that a worker has made twice for an action, as its statements show. */
import { durationText } from '../../../core/text/duration.ts';
import type { Statement } from '../../../core/findings/statements.ts';
import { shortened } from '../../../core/text/visible-text.ts';

/** Undefined unless the same statement, with the same values, has changed a row twice. */
export function workerSentence(id: number, all: readonly Statement[]): string | undefined {
  const writes = all.filter(
    ({ mentions, result = '' }) =>
      mentions === id && /^((INSERT|UPDATE) [1-9]|[1-9]\d* rows?$)/.test(result),
  );
  const alike = Map.groupBy(writes, ({ text, parameters }) => JSON.stringify([text, parameters]));
  const [first, second] = alike.values().find(({ length }) => length > 1) ?? [];
  if (first === undefined || second === undefined) return undefined;
  const lost = first.isReplyLost ? ' and never got the reply' : '';
  const later = durationText(second.arrivedNs - first.arrivedNs);
  return `${first.from} ran ${shortened(first.text, 80)} with the value ${id}${lost}; ${later} later ${second.from} ran it again.`;
}
