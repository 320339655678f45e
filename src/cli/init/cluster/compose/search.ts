/**
 * Finds the Compose files of a project that describe a cluster, under any name and in any folder.
 */
import { globSync } from 'node:fs';
import { basename, join } from 'node:path';
import { composeFileNames } from '../../../../compose/project/project.ts';
import { DspError } from '../../../../core/errors.ts';
import type { Sourced } from '../../detected-facts.ts';
import { readProjectFile } from '../../project-files.ts';
import { depthOf, isProductFile, type ProjectTree } from '../../project-tree.ts';
import type { ProjectSurvey } from '../../survey.ts';
import { type ClusterFile, readClusterFile } from './cluster-file.ts';
import { companionsOf } from './companions.ts';
import { nodesIn } from './families.ts';

export interface ClusterFiles {
  /** The likeliest first. */
  readonly clusters: readonly ClusterFile[];
  readonly problems: readonly Sourced<string>[];
}

export function findClusterFiles(surveyed: ProjectSurvey): ClusterFiles {
  const clusters: ClusterFile[] = [];
  const problems: Sourced<string>[] = [];
  const mainFile = surveyed.compose?.file;
  for (const file of new Set([mainFile ?? [], composeFilesIn(surveyed.tree)].flat())) {
    try {
      const cluster = readClusterFile(file, surveyed);
      if (cluster !== undefined) clusters.push(cluster);
    } catch (thrown) {
      if (!(thrown instanceof DspError)) throw thrown;
      problems.push({ from: file, value: thrown.message.replace(`${file}: `, '') });
    }
  }
  const ranked = (files: readonly ClusterFile[]): ClusterFile[] =>
    files.toSorted((a, b) => scoreOf(b, mainFile) - scoreOf(a, mainFile));
  return { clusters: ranked(withCompanions(ranked(clusters), surveyed)), problems };
}

/** Merges the files that are parts of one cluster. */
function withCompanions(clusters: readonly ClusterFile[], surveyed: ProjectSurvey): ClusterFile[] {
  const byFile = new Map(clusters.map((cluster) => [cluster.file, cluster]));
  // The loop skips the files that it deletes.
  for (const [file, cluster] of byFile) {
    const unmerged = clusters.filter((each) => byFile.get(each.file) === each);
    const companions = companionsOf(cluster, unmerged);
    const whole = companions.length > 0 && readClusterFile(file, surveyed, companions);
    if (!whole) continue;
    byFile.set(file, whole);
    for (const companion of companions) byFile.delete(companion);
  }
  return [...byFile.values()];
}

/** A file of the first format has no `services`, so its name has to show what it is. */
const isComposeFile = (file: string, text: string): boolean =>
  /^services *:/m.test(text) ||
  (basename(file).includes('compose') && /^\s+(image|build):/m.test(text));

const depthMax = 4;
const yamlFilesMax = 1000;
const composeFilesMax = 40;

/** Shallowest first. The tree omits hidden folders, where some projects keep their deployment. */
const composeFilesIn = (tree: ProjectTree): string[] =>
  [...tree.matching(/\.ya?ml$/), ...globSync('.*/*compose*.y*ml', { cwd: tree.root }).toSorted()]
    .filter(
      (file) =>
        depthOf(file) <= depthMax &&
        !/\.(override|dsp|travis|gitlab-ci)\.|^\.devcontainer/.test(file),
    )
    .toSorted((a, b) => depthOf(a) - depthOf(b))
    .slice(0, yamlFilesMax)
    .filter((file) => isComposeFile(file, readProjectFile(join(tree.root, file)) ?? ''))
    .slice(0, composeFilesMax);

/** Prefers the project's main file, and then a plain cluster that can lose a node. */
function scoreOf(cluster: ClusterFile, mainFile: string | undefined): number {
  const { file, store, excluded } = cluster;
  const points: readonly (readonly [boolean, number])[] = [
    [cluster.isReplicated, 100],
    [file === mainFile, 50],
    [cluster.isOwn, 10],
    [nodesIn(store.members) >= 3, 8],
    [isProductFile(file), 4],
    [composeFileNames.includes(basename(file)), 1],
    [/ssl|tls|secure|sasl|auth|swarm|debug/i.test(file), -4],
  ];
  const sum = points.reduce((total, [applies, value]) => total + (applies ? value : 0), 0);
  return sum - depthOf(file) - excluded.length / 10;
}
