/**
 * A finding's type and title identify its kind of failure across runs. Fingerprints (the ids by
 * which users list failures in `--known` files) are made of them, shrinking a failed run preserves
 * them, and a list of findings that is cut short keeps one of each.
 */
import type { Finding } from './verdict.ts';

type TitleSource = Pick<Finding, 'type' | 'title' | 'scope' | 'clusterState'>;

/** Empty if the type alone identifies the failure. */
export const titleOf = ({ title = '' }: TitleSource): string => title;

export const staleReadTitle = 'stale read';

/** The title of a read that lacks a write which never comes back. */
export const lostWrite = 'lost write';

/** Checkers other than `linearizable` report a lost write with a type of its own. */
export const isLostWrite = ({ type, title }: TitleSource): boolean =>
  type === 'lost-write' || title === lostWrite;

/** The title of every other violation of linearizability. */
export const unclassified = 'contradiction';

/** Equal for findings of the same type, title and scope. */
export const symptomOf = (finding: TitleSource): string =>
  `${finding.type} ${titleOf(finding)} ${finding.scope ?? ''}`.trimEnd();

/** Equal for findings with the same symptom, in the same state of the cluster. */
export const signatureOf = (finding: TitleSource): string =>
  `${symptomOf(finding)} ${finding.clusterState ?? ''}`.trimEnd();

/**
 * The first finding of each signature, and the earliest others as long as there are fewer than
 * `count`. The order is kept. A plain `slice` would let a frequent failure hide a rare one.
 * With `stepOf`, each step of a sweep keeps its first of each signature, or it would seem to pass.
 */
export function sampleFindings<T extends TitleSource>(
  findings: readonly T[],
  count: number,
  stepOf?: (finding: T) => string | undefined,
): T[] {
  const firsts = new Set(
    Map.groupBy(findings, (finding) => `${stepOf?.(finding)} ${signatureOf(finding)}`)
      .values()
      .map(([first]) => first),
  );
  let remaining = count - firsts.size;
  return findings.filter((finding) => firsts.has(finding) || remaining-- > 0);
}
