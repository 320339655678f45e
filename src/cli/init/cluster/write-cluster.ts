/** Writes the configuration of a cluster: its nodes, and a client for them. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { clusterSteps } from '../next-steps.ts';
import type { InitRow } from '../row.ts';
import type { ProjectSurvey } from '../survey.ts';
import { quotedSource } from '../typescript.ts';
import { alreadyExists, newConfigPath, writeIgnored, writeNew } from '../write-config.ts';
import { clientDraft, type ClientKind, knownClientOf } from './clients/choice.ts';
import { findGrpcApi, servesGrpc } from './clients/grpc-api.ts';
import { composeNodes } from './compose/nodes.ts';
import { imageNodes } from './image-nodes.ts';
import { loadField, noClient } from './load-draft.ts';
import { localNodes, skeletonNodes } from './local/nodes.ts';
import { withLogs } from './log-mapping.ts';
import type { Draft, DraftFile, NodesDraft } from './nodes-draft.ts';
import { observedNodes } from './observed/nodes.ts';
import { variantOf } from './products.ts';
import { promisesDraft } from './promises-draft.ts';
import type { ClusterSource } from './recognise.ts';
import { variedDraft } from './varied-draft.ts';

/** Without a `source`, the nodes are a skeleton. Never overwrites a file. */
export function writeCluster(
  folder: string,
  surveyed: ProjectSurvey,
  source: ClusterSource | undefined,
  chosen: ClientKind | undefined,
  dspPackage: URL,
  load?: string,
): { readonly written: readonly string[]; readonly rows: readonly InitRow[] } {
  const configPath = newConfigPath(folder, surveyed.isModule);
  const api = findGrpcApi(surveyed.tree);
  const ownKind = chosen ?? (servesGrpc(api, surveyed.tree) ? 'grpc' : 'http');
  const nodes = withLogs(nodesOf(source, surveyed, ownKind === 'grpc'), surveyed.tree);
  const kind = chosen ?? knownClientOf(nodes) ?? ownKind;
  const client = load === undefined || chosen ? clientDraft(kind, nodes, api) : noClient;
  const promises = promisesDraft(nodes, kind);
  const varied = variedDraft(nodes);
  const text = configText(
    surveyed.name,
    nodes,
    {
      ...client,
      lines: [...client.lines, ...promises.lines, ...varied.lines],
    },
    loadField(load),
  );
  const files = new Map<string, DraftFile>([[configPath, { content: text }]]);
  for (const [file, content] of [...(nodes.files ?? []), ...(client.files ?? [])]) {
    const path = join(folder, file);
    if (existsSync(path)) throw alreadyExists(path, 'remove it to generate it again');
    files.set(path, content);
  }
  const packages = Object.entries(client.packages ?? {})
    .filter(([name]) => !surveyed.dependencies.includes(name))
    .map(([name, version]) => `${name}@${version}`);
  const { found = [], steps = [] } = Object.groupBy(
    [...nodes.rows, ...client.rows, ...promises.rows, ...varied.rows],
    ([label]) => (label === 'next' ? 'steps' : 'found'),
  );
  return {
    written: Array.from(files, ([path, { content, mode }]) =>
      path === configPath && nodes.isPrivate
        ? writeIgnored(path, text)
        : writeNew(path, content, mode),
    ),
    rows: [
      ['system', surveyed.name, nodes.from],
      ...productRows(surveyed, nodes),
      ...found,
      ...steps,
      ...clusterSteps(surveyed, text, packages, dspPackage),
      ...(source === undefined ? [scriptRow] : []),
    ],
  };
}

const scriptRow: InitRow = [
  'or',
  'npx dsp init -- ./start-cluster.sh',
  'if a script starts the cluster; remove this draft first',
];

const productRows = ({ product }: ProjectSurvey, nodes: NodesDraft): InitRow[] =>
  product !== undefined && product.value === nodes.product
    ? [['product', variantOf(product.value, [product.name], '').title, product.from]]
    : [];

function nodesOf(
  source: ClusterSource | undefined,
  surveyed: ProjectSurvey,
  speaksGrpc: boolean,
): NodesDraft {
  if (source !== undefined && 'servers' in source) return observedNodes(source, speaksGrpc);
  if (source !== undefined)
    return 'members' in source
      ? localNodes(source, surveyed, speaksGrpc)
      : composeNodes(source, surveyed, speaksGrpc);
  const { findings, application, host } = surveyed;
  const needsImage = findings.image !== undefined && (application === undefined || !host.isLinux);
  return needsImage ? imageNodes(surveyed) : skeletonNodes(surveyed);
}

function configText(name: string, nodes: NodesDraft, client: Draft, load: string): string {
  const imports = ['defineConfig', 'defineSystem', ...nodes.imports, ...client.imports].toSorted();
  const runtime = nodes.usesDocker ? ", runtime: 'docker'" : '';
  // Redis knows its peers by the addresses from which they connect. Those of a `localCluster`
  // expect localhost, and in protected mode accept no other.
  const needsAddresses = nodes.product?.client === 'redis' && !imports.includes('localCluster');
  const network = needsAddresses && !nodes.usesDocker ? ", network: 'own'" : '';
  return [
    `import { ${imports.join(', ')} } from 'dsp-harness';`,
    ...(nodes.preamble ?? []),
    '',
    'const cluster = defineSystem({',
    ...[...nodes.lines, ...client.lines].map((line) => `  ${line}`),
    '});',
    '',
    `export default defineConfig({ systems: { ${quotedSource(name)}: cluster }, system: ${quotedSource(name)}${runtime}${network}${load} });`,
    '',
  ].join('\n');
}
