/** Chooses processes for a Compose cluster if this host can run all of its services as written. */
import { imageName, readyMadeFor } from '../../../../compose/project/images.ts';
import { installedServerFor } from '../../../../compose/roles/installed-server.ts';
import { programPath } from '../../programs.ts';
import { chooseRuntime, type Host, type Need, type RuntimeChoice } from '../../runtime.ts';
import type { ClusterFile } from './cluster-file.ts';
import { isSentinel } from './client-port.ts';
import type { DraftedRole } from './role-changes.ts';
import type { ServiceFacts } from './service-facts.ts';

export function clusterRuntime(
  roles: readonly DraftedRole[],
  cluster: ClusterFile,
  host: Host,
): RuntimeChoice {
  const needs = new Map(
    roles.map(({ group, members }) => {
      const all = members.map((member) => needOf(member, cluster));
      return [group.name, all.includes('image') ? 'image' : all[0]!];
    }),
  );
  const choice = chooseRuntime(host, needs, true);
  const images = new Set(cluster.kept.filter(({ stage }) => !stage).map(({ image }) => image));
  if (choice.usesDocker || images.size === 0) return choice;
  const note = `the installed server, whose version may differ; --runtime docker runs ${[...images].join(', ')}`;
  return { ...choice, rows: [['runtime', 'process', note], ...choice.rows] };
}

function needOf(facts: ServiceFacts, { builds, jobs, isReplicated }: ClusterFile): Need {
  const { name, service, stage, image, product, command } = facts;
  if (stage !== undefined) {
    if (product !== undefined || builds.has(name)) return 'image';
    return imageName(image) === 'node' ? 'node' : 'toolchain';
  }
  const program = installedServerFor(service)?.program;
  if (program !== undefined && programPath(program) !== undefined) return 'nothing';
  // SQL servers replicate through scripts, of which a ready-made role would run only a part.
  const readyMade = readyMadeFor(image);
  const isPlain = /^($|-|\w+-server )/.test(command) && !isSentinel(facts) && !jobs.includes(facts);
  return readyMade && isPlain && (readyMade === 'redis' || !isReplicated) ? readyMade : 'image';
}
