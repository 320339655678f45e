/** Finds the error that the nodes logged while some actions failed. */
import { stripVTControlCharacters } from 'node:util';
import { largestGroup } from '../../src/core/data/largest-group.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { messageTitle } from '../../src/core/text/log-message.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { nsPerMs } from '../../src/core/time.ts';

/** The logs are searched for at most this many of the actions, evenly spaced. */
const samplesMax = 5;
/**
 * How far beyond the end of an action the log is searched. Log lines get their timestamps at
 * intervals, so a line may seem later than the response.
 */
const stampDelayNsMax = 250 * nsPerMs;

/**
 * Patterns of error lines, the closest to the root cause first. Only PostgreSQL logs the errors of
 * statements itself.
 */
const errorPatterns = [
  // PostgreSQL's own log: `ERROR:  deadlock detected`.
  /\b(?:ERROR|FATAL): {2}.+/,
  // An exception of a database driver, or an error number such as `Error 1213`.
  /\b\w*(?:SQL|Sql|Database|Operational|Integrity|Programming|Query|Reply)\w*(?:Error|Exception): .+|\bError \d{4}\b.+/,
  // Any other exception.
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
  // Collect the lines that each node logged during each sample. `until` returns a node's last lines
  // before a time. Logs use absolute times, and the history counts from `originNs`.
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
    // Try the next pattern unless this error accompanies more than half of the samples.
    if (new Set(commonest.map(({ id }) => id)).size * 2 <= samples.length) continue;
    const { node, error } = commonest[0]!;
    return `${node} logged "${shortened(error.replaceAll(/\s+/g, ' '), 160)}"`;
  }
  return undefined;
}
