/**
 * Upgrades the findings in the verdicts and campaign rows of dsp 0.1, so that they group and shrink
 * like today's. Some had other types, `not-linearizable` had no title, and the descriptions in
 * `details` were called `says`.
 */
import { fields } from '../../core/data/fields.ts';
import { unclassified } from '../../core/findings/finding-title.ts';
import type { Finding } from '../../core/findings/verdict.ts';

interface StoredKind {
  readonly fingerprint: string;
  readonly summary: string;
}

interface StoredRow {
  readonly summary: string;
  readonly checker?: string;
  readonly finding?: string;
  readonly failureKinds?: readonly StoredKind[];
}

const notLinearizable = 'not-linearizable';

const currentTypes = new Map([
  ['circular-causes', 'causal-cycle'],
  ['later-transaction-has-earlier-time', 'timestamp-inversion'],
  ['not-the-state-of-its-time', 'wrong-snapshot'],
  ['other-accounts', 'wrong-accounts'],
  ['replaced-value-is-back', 'stale-snapshot'],
  ['row-twice', 'duplicate-row'],
  ['time-before-its-cause', 'timestamp-before-cause'],
]);

export function migrateFinding<
  Stored extends Pick<Finding, 'type' | 'title' | 'summary' | 'details'>,
>(finding: Stored): Stored {
  const { type, title, summary, details } = finding;
  const lists = describedLists.flatMap((name) => {
    const list = fields(details)[name];
    return Array.isArray(list) ? [[name, list.map(withDescription)] as const] : [];
  });
  return {
    ...finding,
    type: currentTypes.get(type) ?? type,
    ...(type === notLinearizable && title === undefined && { title: titleIn(summary) }),
    ...(lists.length > 0 && { details: { ...fields(details), ...Object.fromEntries(lists) } }),
  };
}

export function migrateRow<Stored extends StoredRow>(row: Stored): Stored {
  const { checker = 'run', finding, summary } = row;
  if (finding === undefined) return row;
  // The first rows list no kinds of failure.
  const derived =
    finding === notLinearizable
      ? [{ fingerprint: `invalid ${checker} ${finding}`, summary }]
      : undefined;
  const failureKinds = (row.failureKinds ?? derived)?.map(withTitle);
  return {
    ...row,
    finding: currentTypes.get(finding) ?? finding,
    ...(failureKinds && { failureKinds }),
  };
}

const withTitle = (kind: StoredKind): StoredKind =>
  kind.fingerprint.endsWith(` ${notLinearizable}`)
    ? { ...kind, fingerprint: `${kind.fingerprint} ${titleIn(kind.summary)}` }
    : kind;

/** The anomalies are listed, because the keys and values that follow them may be any words. */
const titleIn = (summary: string): string =>
  /^(?:in step \S+, |without any fault, )?(stale read|lost update|impossible (?:read|update))/.exec(
    summary,
  )?.[1] ?? unclassified;

/** The lists in `details` that the report draws. A cycle's steps also have `from` and `to`. */
const describedLists = ['operations', 'periods', 'shortProof', 'steps', 'transactions'];

function withDescription(item: unknown): unknown {
  const { says, ...others } = fields(item);
  if (typeof says !== 'string') return item;
  const ends = ['from', 'to']
    .filter((end) => end in others)
    .map((end) => [end, withDescription(others[end])] as const);
  return { description: says, ...others, ...Object.fromEntries(ends) };
}
