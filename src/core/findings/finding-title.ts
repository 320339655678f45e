/**
 * A finding's type and title identify its kind of failure across runs. Fingerprints (the ids by
 * which users list failures in `--known` files) are made of them, shrinking a failed run preserves
 * them, and a list of findings that is cut short keeps one of each.
 */
import { placeholders } from '../text/secret-placeholder.ts';
import type { Finding } from './verdict.ts';

type TitleSource = Pick<Finding, 'type' | 'title' | 'scope' | 'summary' | 'clusterState'>;

/** Empty if the type alone identifies the failure. */
export const titleOf = ({ type, title, summary }: TitleSource): string =>
  title ?? titleFromSummary(type, summary);

/**
 * The title of a finding that has none, as in runs of earlier versions. `--known` files contain
 * these titles, so they must keep matching. Built-in checkers never rely on this.
 */
export function titleFromSummary(type: string, summary: string): string {
  if (type === 'not-linearizable') return anomalies.exec(summary)?.[1] ?? unclassified;
  if (type !== 'log-pattern' && type !== 'unexpected-exit') return '';
  // The title is the text between the first `: ` and the next `;`. The placeholders of redacted
  // secrets and all words with a digit become `_`, because they differ from run to run.
  const [message] = summary.slice(summary.indexOf(': ') + 1).split(';', 1);
  return message!
    .replaceAll(placeholders, '0')
    .replaceAll(/[\w.-]+/g, (word) => (/\d/.test(word) ? '_' : word))
    .slice(0, 200);
}

/**
 * The anomalies that a summary may begin with, after the name of its step. They are listed, because
 * the keys and values that follow them may be any words.
 */
const anomalies =
  /^(?:in step \S+, |without any fault, )?(stale read|lost update|impossible (read|update))/;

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
