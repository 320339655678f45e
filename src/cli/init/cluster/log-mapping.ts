/** Drafts the line `logs` for a cluster whose server or Raft library has a shipped mapping. */
import { isProductFile, type ProjectTree } from '../project-tree.ts';
import { guess, type NodesDraft } from './nodes-draft.ts';

interface Library {
  readonly logs: string;
  readonly imported: RegExp;
  /** The call that starts a member. A client may import the library only for its types. */
  readonly started: RegExp;
  /** A custom logger may drop the lines, and the run would then be `unknown`. */
  readonly redirected: RegExp;
}

const libraries: readonly Library[] = [
  {
    logs: 'hashicorp-raft',
    imported: /"github\.com\/hashicorp\/raft"/,
    started: /\.NewRaft\(/,
    redirected: /\b(Logger|LogOutput|LogLevel)\s*[:=]/,
  },
  {
    logs: 'etcd-raft',
    imported: /"(go\.etcd\.io(\/etcd(\/v3)?)?|github\.com\/coreos\/etcd)\/raft(\/v3)?"/,
    started: /\.(StartNode|RestartNode|NewRawNode)\(/,
    redirected: /\bLogger\s*[:=]|\.SetLogger\(/,
  },
];

const quietSetting = /log[\w.-]*[=: "']+(warn|error|fatal|panic)|log.outputs[= ]+(?!std)/i;

interface Evidence {
  readonly logs: string;
  readonly from: string;
  readonly mayBeQuiet: boolean;
}

export function withLogs(nodes: NodesDraft, tree: ProjectTree): NodesDraft {
  const evidence = nodes.product === undefined ? libraryEvidence(tree) : productEvidence(nodes);
  if (evidence === undefined) return nodes;
  const { logs, from, mayBeQuiet } = evidence;
  const line = `logs: '${logs}',`;
  if (!mayBeQuiet)
    return { ...nodes, lines: [...nodes.lines, line], rows: [...nodes.rows, ['logs', logs, from]] };
  const proposal = `// ${line} ${guess('needs log level info; dsp try says if the output fits')}`;
  return { ...nodes, lines: [...nodes.lines, proposal] };
}

function productEvidence({ product, settings }: NodesDraft): Evidence | undefined {
  if (product?.logs === undefined) return undefined;
  const mayBeQuiet = settings === undefined || quietSetting.test(settings);
  return { logs: product.logs, from: product.title, mayBeQuiet };
}

function libraryEvidence(tree: ProjectTree): Evidence | undefined {
  const sources = tree.matching(/(?<!_test)\.go$/).filter(isProductFile);
  for (const { logs, imported, started, redirected } of libraries) {
    const users = sources.filter((file) => imported.test(tree.read(file)));
    const from = users.find((file) => started.test(tree.code(file)));
    if (from !== undefined)
      return { logs, from, mayBeQuiet: users.some((file) => redirected.test(tree.code(file))) };
  }
  return undefined;
}
