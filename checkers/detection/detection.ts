/**
 * The `detection` checker for failure detectors: every dead node is suspected by all others in
 * time, and no node is suspected without a reason.
 *
 * Clients ask nodes which others they suspect. The marks of the nemeses show which nodes were dead,
 * and which may have been silent. A pause is a reason to suspect the paused node, but gives no node
 * a reason to suspect any other. Clock skew and a slow disk are not reasons either.
 */
import { type StepLocator, stepLocator } from '../../src/core/history/step-locator.ts';
import { sampleFindings } from '../../src/core/findings/finding-title.ts';
import { usageError } from '../../src/core/errors.ts';
import type { Entry, ProcessId } from '../../src/core/history/entry.ts';
import { eachEntry, marksIn } from '../../src/core/history/entry-columns.ts';
import { nsPerMs, nsPerSecond } from '../../src/core/time.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  unknown,
  valid,
} from '../../src/core/findings/verdict.ts';
import { rolesIn } from '../availability/roles.ts';
import { numberOption, type RawCheckerOptions, readCheckerOptions } from '../claims/options.ts';
import { counted } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { silenceMsMax, steadyPeriodsIn } from './network.ts';
import { type NodeOutage, type Outages, outagesIn } from './outages.ts';

const withinMsDefault = 2000;
const findingsMax = 20;

/**
 * `withinMs`: the maximum time until a dead node is suspected, and a live one trusted again.
 * `heartbeatMs` and `timeoutMs`: the detector's interval and its shortest timeout, if known.
 */
export function detectionFrom(options: RawCheckerOptions): NamedChecker {
  const {
    withinMs = withinMsDefault,
    heartbeatMs = 0,
    timeoutMs = Infinity,
  } = readCheckerOptions('detection', options, {
    withinMs: numberOption,
    heartbeatMs: numberOption,
    timeoutMs: numberOption,
  });
  if (withinMs <= 0)
    throw usageError('the option withinMs of the checker detection must be above 0');
  return {
    name: 'detection',
    description:
      'every dead node is suspected by all others in time, and no live one without a reason',
    spec: { checker: 'detection', ...(Object.keys(options).length === 0 ? {} : { options }) },
    check({ history, nodes }) {
      const marks = marksIn(history);
      const outages = outagesIn(marks);
      const roles = rolesIn(marks, nodes);
      const peersOf = (node: string) =>
        roles.find((role) => role.nodes.includes(node))?.nodes ?? nodes;
      const withinNs = withinMs * nsPerMs;
      // If the network alone can delay heartbeats beyond the timeout, false suspicions are excused.
      const silenceMs = silenceMsMax(marks, heartbeatMs) ?? 0;
      const steadySilenceMs = silenceMsMax(marks, heartbeatMs, { mayReset: false }) ?? 0;
      const wasSteady = steadyPeriodsIn(marks);
      const judged = reportsIn(eachEntry(history)).map((report): Judged => {
        const { opinions, findings } = judge(report, peersOf(report.node), outages, withinNs);
        const sinceNs = report.fromNs - withinNs - silenceMs * nsPerMs;
        const possibleMs = wasSteady(sinceNs, report.toNs) ? steadySilenceMs : silenceMs;
        return { opinions, findings: possibleMs >= timeoutMs ? findings.map(excused) : findings };
      });
      const excuse = `the timeout of ${timeoutMs} ms is too short for the simulated network, which can hold back heartbeats for ${silenceMs} ms`;
      return resultOf(judged, excuse, stepLocator(history));
    },
  };
}

/** The nodes that a node suspected at some moment between two times. */
interface SuspicionReport {
  readonly node: string;
  readonly suspected: readonly string[];
  readonly fromNs: number;
  readonly toNs: number;
  readonly entries: readonly number[];
}

function reportsIn(entries: Iterable<Entry>): SuspicionReport[] {
  const invocations = new Map<ProcessId, Entry>();
  const reports: SuspicionReport[] = [];
  for (const entry of entries) {
    const { process, type, f, value, node } = entry;
    if (f !== 'suspects') continue;
    if (type === 'invoke') invocations.set(process, entry);
    const invocation = invocations.get(process);
    if (type !== 'ok' || invocation === undefined || node === undefined) continue;
    reports.push({
      node,
      suspected: value as readonly string[],
      fromNs: invocation.timeNs,
      toNs: entry.timeNs,
      entries: [invocation.index, entry.index],
    });
  }
  return reports;
}

interface Judged {
  /** The number of peers about which the report could be checked. */
  readonly opinions: number;
  readonly findings: readonly Finding[];
}

/**
 * Checks one report against each peer. A peer must be suspected if it has been dead for `withinNs`
 * and the reporting node was not itself disturbed. It must not be suspected if nothing can have
 * silenced it in that time. Otherwise either opinion is allowed.
 */
function judge(
  report: SuspicionReport,
  nodes: readonly string[],
  { dead, silent }: Outages,
  withinNs: number,
): Judged {
  const { node, suspected, fromNs, toNs } = report;
  const sinceNs = fromNs - withinNs;
  const awareSinceNs = awareSince(silent, node, sinceNs, withinNs);
  const mayBeSilent = (peer: string): boolean =>
    silent.some((each) => concerns(each, peer) && each.fromNs <= toNs && each.toNs >= awareSinceNs);
  const deathOf = (peer: string): NodeOutage | undefined =>
    dead.find((each) => each.node === peer && each.fromNs <= sinceNs && each.toNs >= toNs);
  const findings: Finding[] = [];
  let opinions = 0;
  for (const peer of nodes) {
    if (peer === node) continue;
    const death = deathOf(peer);
    if (death !== undefined && !mayBeSilent(node)) {
      opinions++;
      if (!suspected.includes(peer)) findings.push(missedDeadNode(report, peer, death));
    } else if (!mayBeSilent(peer)) {
      opinions++;
      if (suspected.includes(peer)) findings.push(suspectedLiveNode(report, peer));
    }
  }
  return { opinions, findings };
}

/**
 * Returns the time from which a peer's outage is a valid reason for `node` to suspect it. That is
 * normally `sinceNs`. But a node that was paused itself has not yet received new heartbeats, and
 * may still suspect the same nodes as before. So the time moves back to `withinNs` before each such
 * pause, from the latest pause to the earliest.
 */
const awareSince = (
  silent: readonly NodeOutage[],
  node: string,
  sinceNs: number,
  withinNs: number,
): number =>
  silent.reduceRight(
    (since, { node: silenced, fromNs, toNs }) =>
      silenced === node && fromNs <= since + withinNs && toNs >= since
        ? Math.min(since, fromNs - withinNs)
        : since,
    sinceNs,
  );

const concerns = (outage: NodeOutage, peer: string): boolean =>
  outage.node === undefined || outage.node === peer;

const formatSeconds = (ns: number): string => `${(ns / nsPerSecond).toFixed(2)} s`;

const missedDeadNode = (
  { node, fromNs, entries }: SuspicionReport,
  peer: string,
  death: NodeOutage,
): Finding => ({
  type: 'misses-dead-node',
  kind: 'safety',
  summary: `${node} did not suspect ${peer}, which had been dead for ${formatSeconds(fromNs - death.fromNs)}`,
  entries,
});

const suspectedLiveNode = ({ node, toNs, entries }: SuspicionReport, peer: string): Finding => ({
  type: 'suspects-live-node',
  kind: 'safety',
  summary: `${node} suspected ${peer} at ${formatSeconds(toNs)}, which was alive and reachable`,
  entries,
});

/** `excuse`: why the detector cannot be blamed for the findings that are notes. */
function resultOf(judged: readonly Judged[], excuse: string, stepAt: StepLocator): CheckResult {
  const all = judged.flatMap((each) => each.findings);
  const opinions = judged.reduce((sum, each) => sum + each.opinions, 0);
  const figures = { answers: judged.length, opinions, wrong: all.length };
  // A note must not crowd out a violation of the same step.
  const groupOf = ({ kind, entries }: Finding): string => `${kind} ${stepAt(entries[0])}`;
  const findings = sampleFindings(all, findingsMax, groupOf);
  const shared = { checker: 'detection', findings, figures };
  const violation = findings.find(({ kind }) => kind !== 'note');
  if (violation !== undefined)
    return { ...shared, verdict: invalid('safety'), summary: violation.summary };
  if (findings.length > 0)
    return {
      ...shared,
      verdict: unknown('assumption-broken'),
      summary: `${excuse}: ${findings[0]!.summary}`,
    };
  return opinions === 0
    ? {
        ...shared,
        verdict: unknown('vacuous'),
        summary: 'no node was queried while it was certain which nodes were alive',
      }
    : {
        ...shared,
        verdict: valid,
        summary: `${counted(opinions, 'opinion')} of nodes about their peers, all correct`,
      };
}

const excused = (finding: Finding): Finding =>
  finding.type === 'suspects-live-node' ? { ...finding, kind: 'note' } : finding;
