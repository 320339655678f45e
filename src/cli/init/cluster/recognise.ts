/** Decides whether a project is a cluster, and which of its files describes the nodes. */
import { DspError, usageError } from '../../../core/errors.ts';
import type { ObservedStart } from '../../../core/model/observed-start.ts';
import { quoted } from '../../../core/text/shell-quoting.ts';
import type { Sourced } from '../detected-facts.ts';
import { kindStatedIn } from '../kind/stated-kind.ts';
import { depthOf } from '../project-tree.ts';
import type { InitRow } from '../row.ts';
import type { InitOptions, ProjectSurvey } from '../survey.ts';
import { type ClusterFile, readClusterFile } from './compose/cluster-file.ts';
import { findClusterFiles } from './compose/search.ts';
import { type MemberCommands, membersInProcfile, procfilesIn } from './local/member-commands.ts';
import { memberPortsOf } from './local/member-ports.ts';
import { portSettingsIn } from './port-settings.ts';
import { productOfCommand, stockClientOf } from './products.ts';

type SourceFile = ClusterFile | MemberCommands;

export type ClusterSource = SourceFile | ObservedStart;

export interface Recognition {
  /** Undefined if no file shows a cluster that is the thing to test. */
  readonly source: ClusterSource | undefined;
  /** The alternatives, and the files that could not be read. */
  readonly rows: readonly InitRow[];
}

/** The paths in `options` are relative to the project. */
export function recogniseCluster(surveyed: ProjectSurvey, options: InitOptions): Recognition {
  const { tree, isWeb, hasConsensus } = surveyed;
  const statedKind = kindStatedIn(options);
  if (statedKind === 'service') return { source: undefined, rows: [] };
  if (options.observed !== undefined) return { source: options.observed, rows: [] };
  if (options.procfile !== undefined) {
    const source = membersInProcfile(tree.root, options.procfile);
    if (source.members.length === 0) throw usageError(`${options.procfile} has no commands`);
    return { source, rows: [] };
  }
  const isWanted = statedKind === 'cluster';
  if (options.compose !== undefined) {
    const cluster = readClusterFile(options.compose, surveyed);
    return isWanted || !cluster?.servesApplication
      ? { source: cluster, rows: [] }
      : { source: undefined, rows: usedClusterRows(cluster) };
  }
  const { clusters, problems } = findClusterFiles(surveyed);
  const composed = clusters.filter(
    (cluster) =>
      options.client !== undefined || (isWanted && cluster.isOwn) || isSubject(cluster, surveyed),
  );
  const procfiles = readProcfiles(surveyed);
  const mayBeStore = isWanted || !isWeb || surveyed.storage.stores.length === 0;
  const local = procfiles.clusters.filter(
    (each) => mayBeStore && (isWanted || hasConsensus || areJoined(each)),
  );
  const [best, ...others] = [...composed, ...local].toSorted(
    (a, b) => rankOf(a, surveyed) - rankOf(b, surveyed),
  );
  if (best !== undefined)
    return { source: best, rows: others.slice(0, alternativesMax).map(alternativeRow) };
  const unread = [...problems, ...procfiles.problems].filter(
    ({ from }) => !isWeb && !surveyed.parseErrors.some((error) => error.from === from),
  );
  return {
    source: undefined,
    rows: [
      ...unread
        .slice(0, alternativesMax)
        .map(({ from, value }) => ['broken', `${from}, left out`, value]),
      ...usedClusterRows(clusters[0]),
    ],
  };
}

const alternativesMax = 5;

/**
 * Whether the cluster is what the project is about, and not something that it uses or compares
 * with.
 */
function isSubject(
  cluster: ClusterFile,
  { compose, hasConsensus, storage, isWeb, product }: ProjectSurvey,
): boolean {
  if (cluster.servesApplication) return false;
  if (cluster.file === compose?.file) return true;
  if (product?.isUpstream) return cluster.store.product === product.value;
  if (cluster.isOwn) return !isWeb || storage.stores.length === 0;
  const hasOwnService =
    compose?.roles.some(({ kind, source, port }) => kind === 'own' && source && port) === true;
  return !hasOwnService && !(hasConsensus && cluster.store.product);
}

/** Lower is better: the main Compose file, then a Procfile beside it, then those in subfolders. */
function rankOf(source: SourceFile, { compose }: ProjectSurvey): number {
  if ('members' in source) return depthOf(source.file) === 0 ? 1 : 3;
  if (!source.isReplicated) return 4;
  return source.file === compose?.file ? 0 : 2;
}

function readProcfiles({ tree }: ProjectSurvey): {
  readonly clusters: MemberCommands[];
  readonly problems: Sourced<string>[];
} {
  const clusters: MemberCommands[] = [];
  const problems: Sourced<string>[] = [];
  for (const file of procfilesIn(tree)) {
    try {
      const commands = membersInProcfile(tree.root, file);
      if (commands.members.length > 1) clusters.push(commands);
    } catch (thrown) {
      if (!(thrown instanceof DspError)) throw thrown;
      problems.push({ from: file, value: thrown.message.replace(/^.*?: /, '') });
    }
  }
  return { clusters, problems };
}

/** Whether the commands point to each other, unlike those of two web servers or two workers. */
function areJoined({ members }: MemberCommands): boolean {
  if (productOfCommand(members[0]!.line) !== undefined) return true;
  const commands = members.map(({ words }) => words);
  const mentions = commands.map((words) => portSettingsIn(words).flatMap(({ ports }) => ports));
  return memberPortsOf(commands, false).some(
    (own, member) =>
      own &&
      [own.client, ...own.peers].some((port) =>
        mentions.toSpliced(member, 1).flat().includes(port),
      ),
  );
}

const alternativeRow = (source: SourceFile): InitRow => [
  'or',
  `npx dsp init --${'members' in source ? 'procfile' : 'compose'} ${quoted(source.file)}`,
  'after you remove this draft',
];

function usedClusterRows(cluster: ClusterFile | undefined): InitRow[] {
  if (cluster?.isReplicated !== true) return [];
  const { product } = cluster.store;
  const client =
    stockClientOf(product, cluster.kept.map(({ settings }) => settings).join('\n')) ??
    product?.client ??
    'http';
  return [
    [
      'or',
      `npx dsp init --compose ${quoted(cluster.file)} --client ${client}`,
      'to test that cluster itself',
    ],
  ];
}
