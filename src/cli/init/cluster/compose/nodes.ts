/**
 * Drafts the nodes of a cluster from its Compose file, which the configuration refers to unchanged.
 */
import { relative } from 'node:path';
import { groupServices } from '../../../../compose/project/groups.ts';
import { pathsOf } from '../../../../compose/project/project.ts';
import { buildRows } from '../../checkout/rows.ts';
import { jobsFileBeside, overrideText } from '../../compose-jobs.ts';
import { missingFileRows } from '../../next-steps.ts';
import type { InitRow } from '../../row.ts';
import type { ProjectSurvey } from '../../survey.ts';
import { type Literal, printLiteral } from '../../typescript.ts';
import { guess, type NodesDraft } from '../nodes-draft.ts';
import { hasPart, stockClientOf, variantOf } from '../products.ts';
import type { ClusterFile } from './cluster-file.ts';
import { cockroachInitLines } from './cockroach-init.ts';
import { includeText } from './companions.ts';
import { credentialsOf } from './credentials.ts';
import { type ServiceFamily, nodesIn } from './families.ts';
import { flagReceiverOf } from './flag-receiver.ts';
import { creatorLines } from './redis-cluster.ts';
import { type DraftedRole, jobLines, portsOf } from './role-changes.ts';
import { clusterRuntime } from './runtime.ts';
import type { ServiceFacts } from './service-facts.ts';
import { warningRows } from './warnings.ts';

export function composeNodes(
  cluster: ClusterFile,
  surveyed: ProjectSurvey,
  speaksGrpc: boolean,
): NodesDraft {
  const { file, project, store, kept, jobs, excluded, builds } = cluster;
  const { root } = surveyed.tree;
  const roles = groupServices(project.services).map((group): DraftedRole => ({
    group,
    members: kept.filter(({ service }) => group.members.includes(service)),
  }));
  const rolesWith = (services: readonly ServiceFacts[]): DraftedRole[] =>
    roles.filter(({ members }) => members.some((member) => services.includes(member)));
  const serving = rolesWith(servingMembersOf(store));
  const ports = serving.map((role) => portsOf(role, cluster, speaksGrpc));
  const changes = [
    ...ports.flatMap(({ lines }) => lines),
    ...rolesWith(jobs).flatMap((role) => jobLines(role, serving, cluster)),
  ];
  const clients = serving.map(({ group }) => group.name);
  const portText = `port ${[...new Set(ports.flatMap((each) => each.clients))].join(', ')}`;
  const portGuess = store.product ? '' : ` ${guess(`they serve clients at ${portText}`)}`;
  const images = store.members.flatMap(({ service, image }) => [image, service.image ?? image]);
  const settings = store.members.map((member) => member.settings).join('\n');
  const title = store.product ? variantOf(store.product, images, settings).title : 'GUESS';
  const stockName = stockClientOf(store.product, kept.map((each) => each.settings).join('\n'));
  const credentials = stockName && credentialsOf(stockName, cluster, root);
  const isSharded = stockName === 'redis-cluster';
  if (isSharded)
    changes.push(...creatorLines(cluster, clients, credentials!.settings.get('password')));
  changes.push(...cockroachInitLines(cluster, clients));
  const runtime = clusterRuntime(roles, cluster, surveyed.host);
  const files = pathsOf(file, root).map((path) => relative(root, path));
  const override =
    includeText(cluster) + (builds.size > 0 ? overrideText({ files, builds }, [], [], []) : '');
  return {
    from: [file, ...cluster.companions].join(', '),
    lines: [
      ...composeLines(cluster, override ? [...files, jobsFileBeside(file)] : file),
      ...(changes.length > 0 ? ['roles: {', ...changes.map((line) => `  ${line}`), '},'] : []),
      `clients: ${printLiteral(clients.length === 1 ? clients[0]! : clients, '', Infinity)},${portGuess}`,
    ],
    imports: [],
    preamble: credentials?.preamble ?? [],
    rows: [
      ...roles.map((role) => roleRow(role, cluster)),
      ...(excluded.length > 0
        ? [['excluded', excluded.join(', '), 'GUESS: not part of the cluster']]
        : []),
      ['clients', clients.join(', '), `${title}: ${portText}`],
      ...warningRows(cluster, surveyed, isSharded),
      ...buildRows(builds),
      ...runtime.rows,
      ...missingFileRows(cluster),
      ...(credentials?.rows ?? []),
    ],
    ...(override !== '' && { files: new Map([[jobsFileBeside(file), { content: override }]]) }),
    usesDocker: runtime.usesDocker,
    product: store.product,
    images,
    settings,
    serverSettings: servingMembersOf(store).map((member) => member.settings),
    serverPrograms: serving.flatMap(({ members }) => members.map(flagReceiverOf)),
    stockClient: stockName && { name: stockName, settings: credentials!.settings },
  };
}

/** These members vote, and have none of the data. */
const voterName = hasPart('witness arbit(er|rator) garbd?');

/** Leaves out Kafka's controllers, and MongoDB's shards behind their routers. */
function servingMembersOf({ product, members }: ServiceFamily): readonly ServiceFacts[] {
  const frontEnds = members.filter(({ settings }) => product?.frontEnd?.test(settings));
  const others = members.filter(
    ({ name, settings }) => !product?.backEnd?.test(settings) && !voterName.test(name),
  );
  return [frontEnds, others].find(({ length }) => length > 0) ?? members;
}

function composeLines({ profiles, excluded }: ClusterFile, files: Literal): string[] {
  const options = new Map<string, Literal>([['files', files]]);
  if (profiles.length > 0) options.set('profiles', profiles.slice(0, 1));
  if (excluded.length > 0) options.set('exclude', excluded);
  return [
    ...(profiles.length > 1 ? [guess(`one of the profiles ${profiles.join(', ')}`)] : []),
    ...(excluded.length > 0 ? [guess('the excluded services are not part of the cluster')] : []),
    ...`compose: ${printLiteral(options.size > 1 ? options : files)},`.split('\n'),
  ];
}

function roleRow({ group, members }: DraftedRole, { jobs, builds }: ClusterFile): InitRow {
  const first = members[0]!;
  const nodes = nodesIn(members);
  const build = builds.get(first.name);
  const origin = first.stage ? `built from ${first.image}` : first.image;
  return [
    jobs.includes(first) ? 'job' : 'role',
    nodes > 1 ? `${group.name} (${nodes} nodes)` : group.name,
    build ? `built from ${build.path}, instead of ${build.image}` : origin,
  ];
}
