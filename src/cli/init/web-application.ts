/** Distinguishes a web application from a node of a replicated store, which may serve HTTP too. */
import { manifestsOf, type Trait, traitsIn } from './manifests.ts';
import { depthOf, isProductFile, type ProjectTree } from './project-tree.ts';

const consensusCode =
  /(^|\/)(raft|(multi-?|e)?paxos)([-_]?(node|server|log|state|core))?(\/|\.(go|rs|py|java|kt|cs|m?[jt]s|exs?|erl|c|cc|cpp)$)/i;

const entryFile =
  /(^|\/)(main|server|app|application|http|httpd|web|api|routes?|router|serve|program)\.(go|rs|py|rb|java|kt|cs|[cm]?[jt]s|exs?|clj|scala|cr|hs|swift|dart)$/i;
const entryFilesMax = 80;

const servesHttp =
  /\bListenAndServe|\bhttp\.(Server\b|HandleFunc|NewServeMux)|\bHTTPServer\b|\bHttpServer\b|\b(Deno|Bun)\.serve\b|\bhttps?\.createServer\b|\baiohttp\.web\b|\bweb\.Application\(|\bKemal\b|\bVapor\b/;

/** A flag or variable through which a member learns of the others. */
const namesPeers = /["'`](-{0,2}(peers?|initial-cluster)|--join|\w*PEERS)["'`]|\benv\.\w*PEERS\b/;

/** Files that only a web application has. */
const webFile =
  /^((public|web|www|htdocs|src)\/)?index\.php$|^config\.ru$|(^|\/)[aw]sgi\.py$|WEB-INF\/web\.xml$/;

/** The part of a README that says what the project is. */
const introductionLength = 500;

const productFilesIn = (tree: ProjectTree): string[] =>
  tree.files.filter((file) => depthOf(file) <= 4 && isProductFile(file));

/** Whether the project implements a consensus algorithm, or uses a library for one. */
export const hasConsensusCode = (tree: ProjectTree): boolean =>
  traitsIn(tree, manifestsOf(tree)).some(({ value }) => value === 'consensus') ||
  tree.matching(consensusCode).some(isProductFile) ||
  /\b(raft|paxos)\b/i.test(tree.read('README.md').slice(0, introductionLength));

/**
 * A consensus algorithm marks a cluster, whatever else the project has. Gossip and peers do so only
 * without `usesSqlServer`, because the instances of some web applications also find each other.
 */
export function isWebApplication(tree: ProjectTree, usesSqlServer: boolean): boolean {
  const traits = traitsIn(tree, manifestsOf(tree));
  const has = (trait: Trait): boolean => traits.some(({ value }) => value === trait);
  const files = productFilesIn(tree);
  if (hasConsensusCode(tree)) return false;
  if (usesSqlServer) return true;
  const entries = files
    .filter((file) => entryFile.test(file))
    .slice(0, entryFilesMax)
    .map((file) => tree.code(file));
  if (has('gossip') || entries.some((code) => namesPeers.test(code))) return false;
  return (
    has('web') ||
    files.some((file) => webFile.test(file)) ||
    /^web:/m.test(tree.read('Procfile')) ||
    entries.some((code) => servesHttp.test(code))
  );
}
