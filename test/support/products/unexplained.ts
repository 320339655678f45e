/** Tells the findings of a product's known bugs from all others. */
import type { Finding } from '../../../src/core/findings/verdict.ts';

export interface KnownBug {
  readonly name: string;
  readonly symptoms: readonly Symptom[];
  /** The steps that can show it [any]. */
  readonly steps?: RegExp;
  /** What one of the nodes that the finding accuses has logged, or any node if it accuses none. */
  readonly log?: RegExp;
}

export interface Symptom {
  readonly type: string;
  /** Its groups capture the accused nodes. */
  readonly summary: RegExp;
}

/** The output of each node of a cluster, by the node's name. */
export type LogsOf = (cluster: number) => ReadonlyMap<string, string>;

export const exit: Symptom = {
  type: 'unexpected-exit',
  summary: /\bnode (\S+) exited unexpectedly: exit code 1\b/,
};

export function unexplained(
  violations: readonly Finding[],
  bugs: readonly KnownBug[],
  logsOf: LogsOf,
): Finding[] {
  const known = violations.filter((finding) => bugs.some((bug) => shows(finding, bug, logsOf)));
  return violations.filter(
    (finding) => !known.includes(finding) && !followsFromExits(finding, known, logsOf),
  );
}

function shows(
  { type, summary, step = '', cluster = 1 }: Finding,
  { symptoms, steps, log }: KnownBug,
  logsOf: LogsOf,
): boolean {
  const match = symptoms
    .filter((symptom) => symptom.type === type)
    .map((symptom) => symptom.summary.exec(summary))
    .find(Boolean);
  if (!match || steps?.test(step) === false) return false;
  if (log === undefined) return true;
  const logs = logsOf(cluster);
  const accused = match.length > 1 ? match.slice(1) : [...logs.keys()];
  return accused.some((node) => log.test(logs.get(node) ?? ''));
}

/** Clients cannot work at a node that a known bug keeps down, nor anywhere without a majority. */
function followsFromExits(finding: Finding, known: readonly Finding[], logsOf: LogsOf): boolean {
  const { type, summary, step, cluster = 1 } = finding;
  if (type !== 'not-recovered') return false;
  const down = new Set(
    known
      .filter((each) => (each.cluster ?? 1) === cluster && each.step === step)
      .flatMap((each) => exit.summary.exec(each.summary)?.[1] ?? []),
  );
  if (2 * down.size > logsOf(cluster).size) return true;
  const failing = [...summary.matchAll(/ at ([\w, -]+?) \(clients? /g)].flatMap(([, nodes]) =>
    nodes!.split(', '),
  );
  return failing.length > 0 && failing.every((node) => down.has(node));
}
