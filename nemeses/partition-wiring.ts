/**
 * A wiring is a partition that names each direction of a link, and replaces the wiring before it.
 * A scenario moves from one to the next without a moment in which all nodes reach each other.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { type Link, linkName } from '../src/core/model/ids.ts';
import { hostPairsOf } from '../src/core/model/topology.ts';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import type { Clock } from '../src/core/time.ts';
import { attemptAll } from './attempt.ts';
import { linkEffect } from './link-effect.ts';
import { cutLinks, healCuts } from './link-fault.ts';
import { faultableLinks } from './roles.ts';

export interface Wiring {
  /** Their connections are closed, so that nothing which was sent meanwhile arrives later. */
  readonly cut: readonly string[];
  /** Their messages take `delayMs`. A proxy releases them as soon as the delay is removed. */
  readonly delayed: readonly string[];
  readonly delayMs: number;
}

const whole: Wiring = { cut: [], delayed: [], delayMs: 0 };

/** A cluster may be narrowed to some roles for each call, but it keeps its clock. */
const wirings = new WeakMap<Clock, Wiring>();

/** Links are cut and slowed before any is opened, so no message slips through in between. */
export async function rewire(cluster: Cluster, next: Wiring): Promise<FaultReport<FaultEvidence>> {
  const { links, clock } = cluster;
  const last = wirings.get(clock) ?? whole;
  wirings.set(clock, next);
  const pairs = hostPairsOf(faultableLinks(cluster)) as readonly Link[];
  const named = (names: readonly string[], except: readonly string[] = []): Link[] =>
    pairs.filter((pair) => names.includes(linkName(pair)) && !except.includes(linkName(pair)));

  const slowed = named(next.delayed, next.delayMs === last.delayMs ? last.delayed : []);
  const delay = { kind: 'delay', latencyMs: next.delayMs, jitterMs: 0 } as const;
  const [cutting, notSlowed] = await Promise.all([
    cutLinks(cluster, named(next.cut, last.cut), { kind: 'disconnect' }),
    attemptAll(slowed, (pair) => links.install(pair, delay)),
  ]);
  const failures = [
    ...((cutting.evidence['failures'] as string[] | undefined) ?? []),
    ...notSlowed,
    ...(await attemptAll(named(last.delayed, next.delayed), (pair) => links.heal(pair, ['delay']))),
    ...(await attemptAll(named(last.cut, next.cut), (pair) => links.heal(pair, ['disconnect']))),
  ];
  const affected = new Set([...next.cut, ...next.delayed]);
  const hit = links.all.filter((link) => affected.has(linkName(link)));
  return {
    outcome: failures.length === 0 ? cutting.outcome : 'indeterminate',
    evidence: { ...cutting.evidence, cut: next.cut, links: next.delayed, failures, isStaged: true },
    measure: () => linkEffect(cluster, hit, next.cut.length > 0 ? 'disconnect' : 'delay'),
  };
}

/** Heals any partition, with the delays of a wiring. */
export function healPartition(cluster: Cluster): Promise<FaultReport> {
  if (!wirings.has(cluster.clock)) return healCuts(cluster);
  return healWiring(cluster);
}

async function healWiring(cluster: Cluster): Promise<FaultReport> {
  const failures = await attemptAll([undefined], () => cluster.links.healAll(['delay']));
  const report = await healCuts(cluster);
  if (failures.length > 0) return { outcome: 'indeterminate', evidence: { failures } };
  wirings.delete(cluster.clock);
  return report;
}
