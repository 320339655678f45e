/**
 * Cuts and heals links, and verifies both with probes. A link is the route on which one host opens
 * connections to another, and a probe is a test connection over it.
 *
 * A cut counts as installed only if the proxy lists it (`cluster.links` reads each change back) and
 * no probe gets through. A silent probe proves nothing if its node is dead or stopped, and is not
 * counted as proof. If a probe gets through a cut link, or stays silent on a healed link between
 * live nodes, the fault is indeterminate.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { clientsHost, type HostId, type Link, linkName } from '../src/core/model/ids.ts';
import { hostPairsOf } from '../src/core/model/topology.ts';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { Cluster, LinkFault, LinkFaultKind, LinkProbe } from '../src/core/seams/runtime.ts';
import { attemptAll } from './attempt.ts';
import { checkDatagrams, checkHealedDatagrams, withDatagramCheck } from './datagram-checks.ts';
import { runningNodes } from './leader.ts';
import { linkEffect } from './link-effect.ts';
import { faultableLinks } from './roles.ts';

/** Long enough for a live node on a busy machine to respond, but short compared with the fault. */
const cutProbeTimeoutMs = 400;
const healedProbeTimeoutMs = 2000;

/**
 * Installs the fault on each wanted pair of hosts, and probes the pairs that are links.
 *
 * A pair may have a link in the opposite direction only: a worker opens connections but accepts
 * none. Such a pair is cut too, which drops the replies, but it cannot be probed. A pair without a
 * link in either direction is left out.
 */
export async function cutLinks(
  cluster: Cluster,
  wanted: readonly Link[],
  fault: LinkFault,
): Promise<FaultReport<FaultEvidence>> {
  const existing = new Set(faultableLinks(cluster).map(linkName));
  const probeable = wanted.filter((pair) => existing.has(linkName(pair)));
  const pairsToCut = wanted.filter(
    (pair) => probeable.includes(pair) || existing.has(linkName({ from: pair.to, to: pair.from })),
  );
  if (pairsToCut.length === 0 && wanted.length > 0)
    return { outcome: 'skipped', evidence: { why: 'no link that allows faults joins its nodes' } };
  const failures = await attemptAll(pairsToCut, (pair) => cluster.links.install(pair, fault));
  const { datagrams } = cluster.links;
  const datagramCheck = datagrams && checkDatagrams(datagrams, pairsToCut, fault);
  const probes = await Promise.all(
    probeable.map((link) => cluster.links.probe(link, cutProbeTimeoutMs)),
  );
  const leaking = probes
    .filter((probe) => probe.forward === 'open')
    .map((probe) => linkName(probe.link));
  const evidence = { cut: pairsToCut.map(linkName), probes: summarize(probes), leaking, failures };
  const report: FaultReport<FaultEvidence> = {
    outcome: leaking.length + failures.length === 0 ? 'installed' : 'indeterminate',
    evidence,
    measure: () => linkEffect(cluster, probeable, fault.kind),
  };
  return datagramCheck ? withDatagramCheck(report, await datagramCheck) : report;
}

/** Like `cutLinks`, and then opens all other links, so that no message slips through in between. */
export async function replaceCuts(
  cluster: Cluster,
  wanted: readonly Link[],
  fault: LinkFault,
): Promise<FaultReport<FaultEvidence>> {
  const report = await cutLinks(cluster, wanted, fault);
  const kept = new Set(wanted.map(linkName));
  const pairs = hostPairsOf(faultableLinks(cluster)) as readonly Link[];
  const failures = await attemptAll(
    pairs.filter((pair) => !kept.has(linkName(pair))),
    (pair) => cluster.links.heal(pair, ['blackhole', 'disconnect']),
  );
  if (failures.length === 0) return report;
  return { ...report, outcome: 'indeterminate', evidence: { ...report.evidence, failures } };
}

/** Undoes every cut, whether confirmed or not, and probes the links between live nodes. */
export async function healCuts(cluster: Cluster): Promise<FaultReport> {
  const { probes, failures } = await healLinks(cluster, ['blackhole', 'disconnect']);
  const silent = probes
    .filter((probe) => probe.forward !== 'open')
    .map((probe) => linkName(probe.link));
  const evidence = { probes: summarize(probes), silent, failures };
  const report: FaultReport<FaultEvidence> = {
    outcome: silent.length + failures.length === 0 ? 'installed' : 'indeterminate',
    evidence,
  };
  const { datagrams } = cluster.links;
  if (datagrams === undefined) return report;
  const pairs = hostPairsOf(probes.map(({ link }) => link));
  return withDatagramCheck(report, await checkHealedDatagrams(datagrams, pairs));
}

/**
 * Removes faults of these kinds from all links, and probes those between live nodes with at least
 * `bytesMin` bytes.
 */
export async function healLinks(
  cluster: Cluster,
  kinds: readonly LinkFaultKind[],
  bytesMin = 0,
): Promise<{ readonly probes: readonly LinkProbe[]; readonly failures: readonly string[] }> {
  // There is one action only; `attemptAll` turns its error into a message.
  const failures = await attemptAll([undefined], () => cluster.links.healAll(kinds));
  const testable = await linksOfLiveNodes(cluster);
  const probes = await Promise.all(testable.map((link) => probeHealed(cluster, link, bytesMin)));
  return { probes, failures };
}

/**
 * Probes a healed link, twice if the first connection ends: a connection can break by chance, while
 * a link that is still cut also ends the second one.
 */
async function probeHealed({ links }: Cluster, link: Link, bytesMin: number): Promise<LinkProbe> {
  const probe = await links.probe(link, healedProbeTimeoutMs, bytesMin);
  const ended = probe.forward === 'reset' || probe.forward === 'refused';
  return ended ? links.probe(link, healedProbeTimeoutMs, bytesMin) : probe;
}

/** The number of probes with each result, such as `silent/open: 12` (forward/backward). */
export function summarize(probes: readonly LinkProbe[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { forward, backward } of probes) {
    const key = `${forward}/${backward}`;
    counts[key] = (counts[key] ?? 0) + 1;
  }
  return counts;
}

/** The links between running nodes: on any other link, a silent probe proves nothing. */
export async function linksOfLiveNodes(cluster: Cluster): Promise<readonly Link[]> {
  const live: ReadonlySet<HostId> = new Set([clientsHost, ...(await runningNodes(cluster.nodes))]);
  return faultableLinks(cluster).filter(({ from, to }) => live.has(from) && live.has(to));
}
