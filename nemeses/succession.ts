/**
 * succession: cuts each leader off soon after it was elected, and reconnects the previous one.
 *
 * Some bugs need a quick succession of leaders: one leader has replicated entries to some members
 * and not to others when the next takes over. Faults at random moments rarely trigger them, because
 * a leader must fail between two of its own messages; this nemesis chooses the moment. Figure 8 of
 * the Raft paper is such a case, with four leaders.
 */
import { z } from 'zod';
import { usageError } from '../src/core/errors.ts';
import { type Link, majorityOf, type NodeId } from '../src/core/model/ids.ts';
import { logUniform } from '../src/core/random.ts';
import type { FaultReport, Nemesis, NemesisContext } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import type { NodeStatus } from '../src/core/seams/system.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { cutLinks, healCuts } from './link-fault.ts';
import { faultCycle } from './cycle.ts';
import { runningStatuses } from './leader.ts';
import { linkEffect } from './link-effect.ts';
import { bothWays } from './partition-shapes.ts';
import { isReplicated, restrictToRole } from './roles.ts';
import { orderFields, switchField } from './schema/common.ts';
import { type TargetScope, scopesOf } from './scopes.ts';

/** The fields of a `start`. */
export interface SuccessionFault {
  /** For each leader, the delay from when it is detected until it is cut off. */
  readonly termsMs: readonly number[];
  /** For each leader, whether one other node is cut off with it. */
  readonly withFollower: readonly boolean[];
  /** How long to wait for each new leader. */
  readonly electionMs?: number;
  /** Whether a leader also counts as new if a majority names it, and none reports a generation. */
  readonly mayLackGenerations?: boolean;
  /** Whether `credibleLeader` decides in such a system, also on the first leader. */
  readonly comparesClaims?: boolean;
  /** Absent in a system without roles. */
  readonly role?: string;
  readonly order: readonly NodeId[];
  /** Nodes of other roles, from which each leader is cut too. */
  readonly alsoFrom?: readonly NodeId[];
}

/** The range of how many leaders one fault cuts off. */
const leadersMin = 3;
const leadersMax = 6;
/** The range of how long each of them may lead first. */
const termMsMin = 2;
const termMsMax = 200;
/** How often nodes are asked for a new leader, and how long to wait for one. */
const pollMs = 20;
const electionMsMax = 4000;

export const succession: Nemesis<SuccessionFault> = {
  family: 'succession',
  description: 'cuts off each new leader soon after its election, and reconnects the previous one',
  needs: ['links.blackhole'],
  needsLeader: true,

  async apply({ value }, whole) {
    const fault = value as SuccessionFault;
    const { termsMs, withFollower, role, order, alsoFrom = [] } = fault;
    const cluster = restrictToRole(whole, role);
    if (whole.topology.roles.some((each) => each.name === role && !isReplicated(each)))
      return { outcome: 'skipped', evidence: { why: `${role} is not a replicated role` } };
    const terms: LeaderTerm[] = [];
    for (const [n, termMs] of termsMs.entries()) {
      const next = await nextLeader(cluster, terms, fault);
      if (next === undefined) break;
      await sleep(cluster.clock, termMs * nsPerMs);
      const followers = withFollower[n]! ? order : [];
      terms.push(await endTerm(cluster, next, followers, terms.at(-1), alsoFrom));
    }
    if (terms.length === 0) return { outcome: 'skipped', evidence: { why: 'no node leads' } };
    const cut = terms.flatMap(({ links }) => links);
    return { ...reportOf(terms), measure: () => linkEffect(cluster, cut, 'blackhole') };
  },

  heal: healCuts,

  generator(context) {
    const { random, stability } = context;
    const scopes = groupsOf(context);
    return faultCycle({
      random,
      stability,
      draw: (drawn): SuccessionFault => {
        const leaders = drawn.integer(leadersMin, leadersMax);
        const leaderRandoms = Array.from({ length: leaders }, (_, n) => drawn.fork(`leader/${n}`));
        const { role, nodes } = drawn.fork('role').pick(scopes);
        return {
          termsMs: leaderRandoms.map((one) => Math.round(logUniform(one, termMsMin, termMsMax))),
          withFollower: leaderRandoms.map((one) => one.fork('follower').chance(0.5)),
          ...(role && { role: role.name }),
          order: drawn.fork('order').shuffle(nodes),
        };
      },
    });
  },
  options: { 'succession.target': 'the roles whose leaders are cut off' },
  schema: {
    variants: (names) => [
      {
        ...orderFields(names),
        termsMs: z.array(z.number().min(0)).describe('how long each leader may lead'),
        withFollower: z.array(z.boolean()).describe('whether a follower is cut off with each'),
        electionMs: z.number().min(0).optional().describe('how long to wait for each new leader'),
        alsoFrom: z
          .array(names.node)
          .optional()
          .describe('nodes of other roles that each leader loses too'),
        mayLackGenerations: switchField('a leader also counts as new if a majority names it'),
        comparesClaims: switchField('without generations, stale claims to lead are ignored'),
      },
    ],
  },
};

/**
 * The groups of nodes that elect leaders. If none does, returns all scopes, so that the run reports
 * why the fault was skipped.
 */
function groupsOf(context: NemesisContext): readonly TargetScope[] {
  const scopes = scopesOf('succession.target', context.options, context);
  const elects = ({ role, isNode }: TargetScope) =>
    !isNode && role !== undefined && isReplicated(role);
  const named = context.options['succession.target'];
  if (named !== undefined && !scopes.every(elects))
    throw usageError(
      `option succession.target: leaders are elected only in a replicated role, not in ${named}`,
      'a role is replicated if it has several nodes, and `ports.peers` or `status`',
    );
  return scopes.some(elects) ? scopes.filter(elects) : scopes;
}

/** The term of a leader that was cut off. */
interface LeaderTerm {
  readonly leader: NodeId;
  readonly generation: number;
  /** The links that were cut. */
  readonly links: readonly Link[];
  readonly report: FaultReport;
}

/**
 * The leader of a newer generation than the leaders that were cut off; undefined if there is none
 * in time.
 */
async function nextLeader(
  { clock, nodes }: Cluster,
  terms: readonly LeaderTerm[],
  {
    electionMs = electionMsMax,
    mayLackGenerations = false,
    comparesClaims = false,
  }: SuccessionFault,
): Promise<NodeStatus | undefined> {
  const lastGeneration = terms.at(-1)?.generation ?? -1;
  const deadline = clock.now() + electionMs * nsPerMs;
  const unresigned = new Set(terms.map(({ leader }) => leader));
  // This is remembered, because during an election no follower names a leader.
  let followersVote = false;
  while (clock.now() < deadline) {
    const statuses = await runningStatuses(nodes);
    for (const { node, role } of statuses) if (role !== 'leader') unresigned.delete(node);
    followersVote ||= statuses.some(({ node, leader }) => leader !== undefined && leader !== node);
    const lacksGenerations =
      mayLackGenerations && statuses.every(({ generation }) => generation === 0);
    const connected = statuses.filter(({ node }) => node !== terms.at(-1)?.leader);
    const isNewByVotes = ({ node, generation }: NodeStatus): boolean =>
      mayLackGenerations &&
      generation === lastGeneration &&
      node !== terms.at(-1)?.leader &&
      statuses.filter(({ leader }) => leader === node).length >= majorityOf(nodes.ids.length);
    const found =
      comparesClaims && lacksGenerations
        ? credibleLeader(
            connected,
            followersVote ? majorityOf(nodes.ids.length) : undefined,
            unresigned,
          )
        : statuses.find(
            (status) =>
              status.role === 'leader' &&
              (status.generation > lastGeneration || isNewByVotes(status)),
          );
    if (found !== undefined) return found;
    await sleep(clock, pollMs * nsPerMs);
  }
  return undefined;
}

/**
 * Without generations, a node's claim to lead may be stale, so a majority must name it. Where
 * followers name none, as in ZooKeeper, it must be the only claim. That of an earlier leader does
 * not count there while it is `unresigned`: it may not have noticed yet that it was replaced.
 */
function credibleLeader(
  statuses: readonly NodeStatus[],
  votesMin: number | undefined,
  unresigned: ReadonlySet<NodeId>,
): NodeStatus | undefined {
  const claims = statuses.filter(({ role }) => role === 'leader');
  if (votesMin !== undefined)
    return claims.find(
      ({ node }) => statuses.filter(({ leader }) => leader === node).length >= votesMin,
    );
  const fresh = claims.filter(({ node }) => !unresigned.has(node));
  return fresh.length === 1 ? fresh[0] : undefined;
}

/**
 * Cuts the leader off, and meanwhile reconnects the previous leader. The first suitable node of
 * `followerCandidates`, if any, is cut off together with the leader.
 */
async function endTerm(
  cluster: Cluster,
  { node: leader, generation }: NodeStatus,
  followerCandidates: readonly NodeId[],
  previous: LeaderTerm | undefined,
  alsoFrom: readonly NodeId[],
): Promise<LeaderTerm> {
  const ids = [...cluster.nodes.ids, ...alsoFrom];
  const follower = followerCandidates
    .filter((node) => node !== leader && node !== previous?.leader)
    .slice(0, 1);
  const side = [leader, ...follower];
  const links = bothWays(
    side,
    ids.filter((node) => !side.includes(node)),
  );
  const cutting = cutLinks(cluster, links, { kind: 'blackhole' });
  const freed = (previous?.links ?? []).filter(
    (link) => !links.some((other) => sameLink(link, other)),
  );
  await Promise.all(freed.map((link) => cluster.links.heal(link)));
  return { leader, generation, links, report: await cutting };
}

const sameLink = (a: Link, b: Link): boolean => a.from === b.from && a.to === b.to;

/** The outcome is `installed` if at least one leader was certainly cut off. */
function reportOf(terms: readonly LeaderTerm[]): FaultReport {
  const evidence = terms.map(({ leader, generation, report }) => ({
    leader,
    generation,
    outcome: report.outcome,
    cut: report.evidence,
  }));
  const installed = terms.some(({ report }) => report.outcome === 'installed');
  return { outcome: installed ? 'installed' : 'indeterminate', evidence };
}
