/** Reads the isolation level from a checker's options. */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import { decidedLevels, levelNamed, levels } from './levels/levels.ts';

export const defaultLevel = 'strict-serializable';

/**
 * Throws a `usage` error for an unknown level, or an option other than `consistency`.
 * `otherOptions` names the checker's remaining options, which the caller has already removed.
 */
export function levelFrom(
  checker: string,
  options: Readonly<Record<string, unknown>>,
  otherOptions: readonly string[] = [],
): string {
  const { consistency = defaultLevel, ...others } = options;
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw usageError(
      `the checker ${checker} has no option ${other}`,
      nearestHint(other, ['consistency', ...otherOptions]),
    );
  const level = typeof consistency === 'string' ? levelNamed(consistency) : '';
  // For an unknown level, `levelOf` throws the error with the best hint.
  return Object.hasOwn(levels, level) ? level : levelOf(checker, consistency);
}

/**
 * Consistency models that are not about transactions. Elle, Jepsen's checker, accepts these names
 * but defines no anomalies for them. Here they get an error message of their own.
 */
const singleObjectModels = new Set([
  'linearizable',
  'sequential',
  'causal',
  'pram',
  'writes-follow-reads',
  'monotonic-reads',
  'monotonic-writes',
  'read-your-writes',
]);

/** The level of that name. Throws a `usage` error if it is unknown or cannot be decided. */
export function levelOf(checker: string, name: unknown): string {
  const level = typeof name === 'string' ? levelNamed(name) : '';
  if (decidedLevels.includes(level)) return level;
  if (Object.hasOwn(levels, level))
    throw usageError(
      `consistency: ${checker} can detect violations of ${level}, but cannot prove that a history satisfies it`,
      `choose one of ${decidedLevels.join(', ')}; the result lists every level that is violated`,
    );
  const shown = typeof name === 'string' ? name : JSON.stringify(name);
  if (singleObjectModels.has(level))
    throw usageError(
      `consistency: ${shown} is a model of single objects, not an isolation level of ${checker}`,
      'for transactions choose strict-serializable, strong-session-serializable or causal-cerone; the checker weak-isolation decides causal',
    );
  throw usageError(
    `consistency: the isolation level ${shown} is not known`,
    nearestHint(shown, decidedLevels),
  );
}
