/** The stage `cut`: nodes use their links, and a partition can be injected, proved and healed. */
import { cutLinks, healCuts } from '../../../nemeses/link-fault.ts';
import { faultableLinks } from '../../../nemeses/roles.ts';
import { clientsHost, type Link } from '../../core/model/ids.ts';
import type { FaultReport } from '../../core/seams/nemesis.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { succeedsWithin } from './poll.ts';
import { notJoinedHint } from './registers.ts';
import { skipped, type StageResult, TryoutProblem, worked } from './stage.ts';
import { lacksClient, noTargets, targetRoles } from './targets.ts';

/** How long members that replicate in the background get to contact each other. */
const trafficSeconds = 5;

export async function tryCut(run: ActiveRun): Promise<StageResult> {
  const { cluster } = run;
  const node = targetRoles(run)[0]?.nodes[0];
  if (node === undefined) return skipped(noTargets);
  const warnings = await checkTraffic(run);

  const links = faultableLinks(cluster).filter(({ from, to }) => from === node || to === node);
  const toCut = links.some(isBetweenNodes) ? links.filter(isBetweenNodes) : links;
  if (toCut.length === 0) return skipped(`${node} has no link that allows faults`);
  const cut = await cutLinks(cluster, toCut, { kind: 'blackhole' });
  const healed = await healCuts(cluster);
  requireProof(`the cut of ${node}`, cut);
  requireProof(`the healing of ${node}`, healed);
  const others = new Set(toCut.map(({ from, to }) => (from === node ? to : from)));
  return worked(`${node} from ${[...others].join(', ')}, and healed`, warnings);
}

const isBetweenNodes = ({ from }: Link): boolean => from !== clientsHost;

/** Throws if the members of a store have no traffic to cut. Resolves to warnings. */
async function checkTraffic(run: ActiveRun): Promise<string[]> {
  const { cluster, resolved } = run;
  const undeclared = ((await cluster.undeclaredPorts?.()) ?? []).map(
    ({ from, to, port }) => `${from} tried port ${port} of ${to}, which is not in \`ports.peers\``,
  );
  // The instances of a service need not talk to each other.
  if (run.actions !== undefined || resolved.traffic !== undefined) return undeclared;

  const links = cluster.links.all.filter(isBetweenNodes);
  const members = targetRoles(run)
    .filter(({ servesClients }) => servesClients)
    .flatMap(({ nodes }) => nodes);
  if (members.length < 2) return undeclared;
  const silent = new Set<string>(members);
  await succeedsWithin(run, trafficSeconds, async () => {
    for (const link of links) {
      if (!(await cluster.links.wasUsed(link, 'blackhole'))) continue;
      silent.delete(link.from);
      silent.delete(link.to);
    }
    return silent.size === 0;
  });
  if (silent.size === 0) return undeclared;
  const silence = `${[...silent].join(', ')} had no traffic with any other node`;
  const plansPartitions = resolved.nemeses.some(({ family }) => family === 'partition');
  // Some stores have no traffic without a load.
  if (silent.size < members.length || !plansPartitions || lacksClient(run))
    return [...undeclared, silence];
  throw new TryoutProblem(
    `the nodes do not seem to form a cluster: ${undeclared[0] ?? silence}`,
    notJoinedHint,
    members[0],
  );
}

function requireProof(subject: string, { outcome, evidence }: FaultReport): void {
  if (outcome === 'installed') return;
  throw new TryoutProblem(
    `${subject} could not be proved: ${JSON.stringify(evidence)}`,
    'check `ports` (docs/reference/networks.md)',
  );
}
