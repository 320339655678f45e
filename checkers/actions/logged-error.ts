/** Finds the error that the nodes logged while some actions failed. */
import { stripVTControlCharacters } from 'node:util';
import { largestGroup } from '../../src/core/data/largest-group.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { messageTitle } from '../../src/core/text/log-message.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { nsPerMs } from '../../src/core/time.ts';

const samplesMax = 5;
/** Log lines get their timestamps at intervals, so a line may seem later than the response. */
const stampDelayNsMax = 250 * nsPerMs;

/**
 * Patterns of error lines, the closest to the root cause first. Only PostgreSQL logs the errors of
 * statements itself.
 */
const errorPatterns = [
  /\b(?:ERROR|FATAL): {2}.+/,
  /\b\w*(?:SQL|Sql|Database|Operational|Integrity|Programming|Query|Reply)\w*(?:Error|Exception): .+|\bError \d{4}\b.+/,
  /\b\w*(?:Error|Exception)(?: \[\w+\])?: .+/,
];

/**
 * Returns `db logged "ERROR: deadlock detected"` if such a line accompanies most of the actions.
 */
export function loggedError(
  actions: readonly PerformedAction[],
  { logs, history }: CheckInput,
): string | undefined {
  const { originNs } = history.header;
  const samples = actions.filter((_, i) => i % Math.ceil(actions.length / samplesMax) === 0);
  const lines = (logs?.() ?? []).flatMap(({ node, until }) =>
    samples.flatMap(({ id, callNs, returnNs }) =>
      [returnNs, returnNs + stampDelayNsMax]
        .flatMap((timeNs) => until?.(originNs + timeNs) ?? [])
        .filter(({ timeNs }) => timeNs >= originNs + callNs)
        .map(({ text }) => ({ id, node, text: stripVTControlCharacters(text.slice(0, 1000)) })),
    ),
  );
  for (const pattern of errorPatterns) {
    const errors = lines.flatMap(({ id, node, text }) =>
      (pattern.exec(text) ?? []).map((error) => ({ id, node, error })),
    );
    const commonest = largestGroup(errors, ({ error }) => messageTitle(error));
    if (new Set(commonest.map(({ id }) => id)).size * 2 <= samples.length) continue;
    const { node, error } = commonest[0]!;
    return `${node} logged "${shortened(error.replaceAll(/\s+/g, ' '), 160)}"`;
  }
  return undefined;
}
