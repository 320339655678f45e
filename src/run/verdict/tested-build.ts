/** Names the build that a run has tested, so that shards of different builds are not merged. */
import type { Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { readLaunches, type RecordedLaunch } from '../../store/launches.ts';

const digestLength = 12;

// Verdict files store the parts, and `buildDifferences` tells their kinds apart by these markers.
const commitPrefix = 'commit ';
const digestInfix = ' sha256:';

/** Such as `commit 1a2b…`, `version 3.5.4` and `server.py sha256:9f86d081884c`. Sorted. */
export function testedBuildOf(folder: string, plan: Plan): string[] {
  const launches = topologyOf(plan).nodes.flatMap((node) => readLaunches(folder, node));
  const parts = launches.filter(({ isNext }) => !isNext).flatMap(partsOf);
  return [...new Set(parts)].toSorted();
}

const partsOf = ({ commit, version, digests }: RecordedLaunch): string[] => [
  ...(commit ? [commitPrefix + commit] : []),
  ...(version ? [`version ${version}`] : []),
  ...Object.entries(digests).map(
    ([name, digest]) => name + digestInfix + digest.slice(0, digestLength),
  ),
];

/**
 * The parts that not all builds have. Each job of a CI matrix may compile the same commit to other
 * bytes, so digests count only where no commit is known.
 */
export function buildDifferences(builds: readonly (readonly string[])[]): string[] {
  const haveCommits = builds.every((build) => build.some(isCommit));
  return [...new Set(builds.flat())]
    .filter((part) => (haveCommits ? !part.includes(digestInfix) : !isCommit(part)))
    .filter((part) => builds.some((build) => !build.includes(part)));
}

const isCommit = (part: string): boolean => part.startsWith(commitPrefix);
