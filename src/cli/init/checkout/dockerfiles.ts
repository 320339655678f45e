/** Finds the Dockerfiles that put the checkout's code into an image, and their build contexts. */
import { existsSync, globSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { type DockerfileStage, parseDockerfile } from '../../../compose/project/dockerfile.ts';
import { applicationIn } from '../application.ts';
import { foldersUp } from '../project-files.ts';
import { isProductFile, type ProjectTree } from '../project-tree.ts';
import { serverOfImage } from '../stock-servers.ts';
import { nameParts } from './image-names.ts';

/** Paths are relative to the project's folder. */
export interface SourceDockerfile {
  readonly path: string;
  readonly context: string;
  /** The image that its last stage starts from. */
  readonly base: string;
  /** What it copies and the checkout lacks, such as a binary that is compiled beforehand. */
  readonly missing: readonly string[];
}

const dockerfileName = /(^|[/.])(docker|container)file([.-](?!.*dockerignore$)[\w.-]+)?$/i;
const otherPurpose = /^(dev|development|devcontainer|tests?|e2e|ci|base|builder|rpm|deb)$/;
/** A Dockerfile that copies nothing else installs a release. */
const supportFile = /\.(sh|conf|ini|ya?ml|toml|sql|pem|crt)$|entrypoint/;

/** Shallowest first. */
export const sourceDockerfilesIn = (tree: ProjectTree): SourceDockerfile[] =>
  tree
    .matching(dockerfileName)
    .filter(
      (path) => isProductFile(path) && !nameParts(path).some((word) => otherPurpose.test(word)),
    )
    .flatMap((path) => sourceDockerfileAt(tree, path) ?? []);

/** Also those that only configure a server. */
export const allDockerfilesIn = (tree: ProjectTree): SourceDockerfile[] =>
  tree.matching(dockerfileName).map((path) => withContext(tree, path, stageAt(tree, path)));

const stageAt = (tree: ProjectTree, path: string): DockerfileStage =>
  parseDockerfile(tree.read(path));

function sourceDockerfileAt(tree: ProjectTree, path: string): SourceDockerfile | undefined {
  const stage = stageAt(tree, path);
  const copied = copiedPathsOf(stage);
  if (serverOfImage(stage.base) || copied.every((each) => supportFile.test(each))) return undefined;
  return withContext(tree, path, stage);
}

function withContext(tree: ProjectTree, path: string, stage: DockerfileStage): SourceDockerfile {
  const copied = copiedPathsOf(stage);
  // The context is the folder that has most of the copied files. `COPY . .` fits any, so among
  // equals it is the nearest with an application.
  const contexts = foldersUp(join(tree.root, dirname(path)), tree.root).map((cwd) => ({
    context: relative(tree.root, cwd) || '.',
    missing: copied.filter(
      (each) => !existsSync(join(cwd, each)) && globSync(each, { cwd }).length === 0,
    ),
    rank: cwd === tree.root || applicationIn(cwd, '.') ? 0 : 1,
  }));
  const { context, missing } = contexts.toSorted(
    (a, b) => a.missing.length - b.missing.length || a.rank - b.rank,
  )[0]!;
  // A wildcard is the usual way to copy a file that is optional.
  return {
    path,
    context,
    base: stage.base,
    missing: missing.filter((each) => !each.endsWith('*')),
  };
}

/** What a stage, and the stages that it copies from, take from the build context. */
function copiedPathsOf(last: DockerfileStage): string[] {
  const stages = new Set([last]);
  const paths = new Set<string>();
  // The loop also visits the stages that it adds.
  for (const { copies = [] } of stages)
    for (const { from, pattern } of copies) {
      if (from !== undefined) stages.add(from);
      // `ADD` also takes URLs.
      else if (!pattern.includes(':')) paths.add(pattern.slice(1) || '.');
    }
  return [...paths];
}
