/**
 * Builds the nemeses that degrade links without cutting them: slow-link, narrow-link, flaky-link.
 * Each affects both directions of its links, and is verified by sending probes over them.
 *
 * A probe without a response proves neither a fault nor its healing, because a partition may cut
 * the same link. A fault is indeterminate if a probe finds a link unaffected. Its healing is
 * indeterminate if a probe still detects the fault, or if none gets through.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { type Link, linkName } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { FaultReport, Nemesis, NemesisContext } from '../src/core/seams/nemesis.ts';
import type {
  Cluster,
  LinkFault,
  LinkFaultKind,
  LinkProbe,
  ProbeResult,
} from '../src/core/seams/runtime.ts';
import { attemptAll } from './attempt.ts';
import { faultCycle } from './cycle.ts';
import { checkDatagrams, withDatagramCheck } from './datagram-checks.ts';
import { linkEffect } from './link-effect.ts';
import { healLinks, linksOfLiveNodes, summarize } from './link-fault.ts';
import {
  bothDirections,
  drawLinkTargets,
  linkTargetOption,
  resolveLinks,
  type TargetedLinks,
} from './link-targets.ts';
import { linkAimFields, type OwnFields, targetedSchema } from './schema/common.ts';
import { asksForLeader } from './targets.ts';

/** One way to degrade a link: how to draw the fault, and how a probe detects it. */
export interface Degradation<Fault extends LinkFault> extends OwnFields {
  readonly family: string;
  readonly description: string;
  readonly kind: Fault['kind'] & LinkFaultKind;
  drawFault(random: Random): Fault;
  /** How much a probe must send for the fault to show. */
  readonly bytesToShow: (fault: Fault) => number;
  /** Whether a round trip of this length is possible on a link with the fault. */
  readonly isAffected: (roundTripMs: number, fault: Fault) => boolean;
  /** How much a probe must send to prove that no fault is left. */
  readonly bytesToHeal: number;
}

/** Longer than any of these faults delays a response. */
const probeTimeoutMs = 2500;
/** How often a link that looks healthy is probed, because a message may be split on its way. */
const attemptsMax = 3;

/** The nemesis of a degradation, with links drawn by target. */
export function degradedLinkNemesis<Fault extends LinkFault>(
  degradation: Degradation<Fault>,
): Nemesis<Fault & TargetedLinks> {
  const { family, description, kind, bytesToHeal } = degradation;
  return {
    family,
    description,
    needs: [`links.${kind}`],
    schema: targetedSchema(linkAimFields, degradation),
    options: linkTargetOption(family),
    asksForLeader: (options) => asksForLeader(family, options),
    generator(context: NemesisContext) {
      const { random, stability, options } = context;
      const drawTarget = drawLinkTargets(family, options, context);
      const draw = (drawn: Random): Fault & TargetedLinks => ({
        ...degradation.drawFault(drawn),
        ...drawTarget(drawn),
      });
      return faultCycle({ random, stability, draw });
    },
    async apply({ value }, cluster) {
      const drawn = value as Fault & TargetedLinks;
      // The fault is what remains without the fields that select the links.
      const { target, order, role: _, fallbacks: __, senders: ___, ...fault } = drawn;
      const { links, evidence } = await resolveLinks(drawn, cluster, kind);
      if (links.length === 0)
        return {
          outcome: 'skipped',
          evidence: { why: `${target} selects no link of ${order.length} nodes` },
        };
      const report = await degrade(cluster, links, degradation, fault as unknown as Fault);
      return { ...report, evidence: { ...evidence, ...report.evidence } };
    },
    heal: (cluster) => healDegraded(cluster, kind, bytesToHeal),
  };
}

/** Installs the fault on the links, and probes those between running nodes to verify it. */
async function degrade<Fault extends LinkFault>(
  cluster: Cluster,
  links: readonly Link[],
  { bytesToShow, isAffected }: Degradation<Fault>,
  fault: Fault,
): Promise<FaultReport<FaultEvidence>> {
  const pairs = links.flatMap(bothDirections);
  const failures = await attemptAll(pairs, (pair) => cluster.links.install(pair, fault));
  const { datagrams } = cluster.links;
  const datagramCheck = datagrams && checkDatagrams(datagrams, pairs, fault);
  const isUnaffected = ({ roundTripMs }: LinkProbe): boolean =>
    roundTripMs !== undefined && !isAffected(roundTripMs, fault);

  async function probeLink(link: Link, attemptsLeft = attemptsMax): Promise<LinkProbe> {
    const probe = await cluster.links.probe(link, probeTimeoutMs, bytesToShow(fault));
    return isUnaffected(probe) && attemptsLeft > 1 ? probeLink(link, attemptsLeft - 1) : probe;
  }

  const live = await linksOfLiveNodes(cluster);
  const testable = links.filter((link) => live.includes(link));
  const probes = await Promise.all(testable.map((link) => probeLink(link)));
  const unaffected = probes.filter(isUnaffected).map(({ link }) => linkName(link));
  const roundTripsMs = probes.flatMap(({ roundTripMs }) => roundTripMs ?? []);
  const report: FaultReport<FaultEvidence> = {
    outcome: unaffected.length + failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: {
      links: links.map(linkName),
      probes: summarize(probes),
      ...(roundTripsMs.length > 0 && { roundTripMsMax: Math.round(Math.max(...roundTripsMs)) }),
      unaffected,
      failures,
    },
    measure: () => linkEffect(cluster, links, fault.kind),
  };
  return datagramCheck ? withDatagramCheck(report, await datagramCheck) : report;
}

/** Removes the faults of this kind from all links, and verifies it with probes of `bytesMin`. */
async function healDegraded(
  cluster: Cluster,
  kind: LinkFaultKind,
  bytesMin: number,
): Promise<FaultReport<FaultEvidence>> {
  const { probes, failures } = await healLinks(cluster, [kind], bytesMin);
  const namesOf = (result: ProbeResult) =>
    probes.filter(({ forward }) => forward === result).map(({ link }) => linkName(link));
  const broken = namesOf('reset');
  const someProbePassed = probes.length === 0 || namesOf('open').length > 0;
  return {
    outcome:
      someProbePassed && broken.length + failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: { probes: summarize(probes), broken, failures },
  };
}
