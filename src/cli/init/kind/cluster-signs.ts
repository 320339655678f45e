/** The signs that a project is a replicated system. */
import type { ComposeSurvey } from '../compose.ts';
import { manifestWith } from '../manifests.ts';
import { isProductFile, type ProjectTree } from '../project-tree.ts';
import { type Sign, signFrom } from './evidence.ts';
import type { OwnProduct } from './own-product.ts';
import { entryFileWith } from './sources.ts';

/** A flag or variable through which a member learns of the others. */
const namesPeers = /["'`](-{0,2}(peers?|initial-cluster)|--join|\w*PEERS)["'`]|\benv\.\w*PEERS\b/;

/** "Distributed under" introduces a licence. */
const replicationWords =
  /\b(raft|paxos|consensus|replicat\w+|clusters?|distributed(?!\s+under)|high(ly)?[- ]availab\w+|fault[- ]toleran\w+)\b/i;

export function clusterSigns(
  tree: ProjectTree,
  compose: ComposeSurvey | undefined,
  product: OwnProduct | undefined,
): Sign[] {
  // The members of a stock server are something that the project uses.
  const hasMembers = compose?.roles.some(({ kind, isCluster }) => kind === 'own' && isCluster);
  const peers =
    manifestWith(tree, 'gossip') ??
    entryFileWith(tree, namesPeers) ??
    (hasMembers ? compose?.file : undefined);
  const { file, text } = introductionOf(tree);
  const word = replicationWords.exec(text)?.[0];
  return [
    ...(product ? [productSign(product)] : []),
    ...signFrom(consensusIn(tree), 4, 'it has a consensus algorithm'),
    ...signFrom(peers, 2, 'its instances know each other'),
    ...signFrom(word && file, 2, `its description says "${word}"`),
  ];
}

/** An application may well be called `vault`, so a name alone can be outweighed. */
const productSign = ({ value, from, isUpstream }: OwnProduct): Sign => ({
  weight: isUpstream ? Infinity : 3,
  text: `it ${isUpstream ? 'is' : 'may be'} ${value.title}`,
  from,
});

/** Whether the project implements a consensus algorithm, uses a library for one, or says so. */
export const hasConsensusCode = (tree: ProjectTree): boolean =>
  consensusIn(tree) !== undefined || /\b(raft|paxos)\b/i.test(introductionOf(tree).text);

const consensusCode =
  /(^|\/)(raft|(multi-?|e)?paxos)([-_]?(node|server|log|state|core))?(\/|\.(go|rs|py|java|kt|cs|m?[jt]s|exs?|erl|c|cc|cpp)$)/i;

const consensusIn = (tree: ProjectTree): string | undefined =>
  manifestWith(tree, 'consensus') ?? tree.matching(consensusCode).find(isProductFile);

/** The part of a README that says what the project is. */
const introductionLength = 500;
const markupLengthMax = 10_000;

/** The first prose of the README, which often follows a screen of badges. */
function introductionOf(tree: ProjectTree): { readonly file: string; readonly text: string } {
  const [file = 'README.md'] = tree.matching(/^readme(\.(md|rst|txt|adoc))?$/i);
  const text = tree
    .read(file)
    .slice(0, markupLengthMax)
    .replaceAll(/<[^<>]*>|!\[[^[\]]*\]|https?:\/\/\S+/g, '')
    .replaceAll(/\s+/g, ' ');
  return { file, text: text.slice(0, introductionLength) };
}
