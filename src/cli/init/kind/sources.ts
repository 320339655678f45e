/** Searches the few source files in which a program usually sets up its server. */
import { depthOf, isProductFile, type ProjectTree } from '../project-tree.ts';

const entryFile =
  /(^|\/)(main|server|app|application|http|httpd|web|api|routes?|router|serve|program)\.(go|rs|py|rb|java|kt|cs|[cm]?[jt]s|exs?|clj|scala|cr|hs|swift|dart)$/i;
const entryFilesMax = 80;

export const shallowProductFiles = (tree: ProjectTree): string[] =>
  tree.files.filter((file) => depthOf(file) <= 4 && isProductFile(file));

/** The first entry file whose code matches. */
export const entryFileWith = (tree: ProjectTree, pattern: RegExp): string | undefined =>
  shallowProductFiles(tree)
    .filter((file) => entryFile.test(file))
    .slice(0, entryFilesMax)
    .find((file) => pattern.test(tree.code(file)));
