/**
 * Joins the modules with which the command line starts and checks a history into a few chunks. The
 * bundler would split them into a hundred, by the programs that share them, and Node takes longer
 * to find a small module than to run it.
 */
import { join, relative } from 'node:path';
import type { ChunkingContext, CodeSplittingGroup } from 'rolldown';

/**
 * Each stage has the modules that its files import and no earlier stage has. `dsp --version` needs
 * only the first, and every command the second.
 */
const stages: Readonly<Record<string, readonly string[]>> = {
  version: ['src/core/errors.ts', 'src/cli/package-folder.ts'],
  start: ['src/cli/run-command.ts'],
  check: ['src/cli/commands/check.ts'],
};

/**
 * A stage has a chunk for each layer, so that a node does not load the command line for one helper.
 * Imports point down this list, or to a library, which keeps the chunks free of cycles.
 */
const layers: Readonly<Record<string, RegExp>> = {
  // Nodes need these small libraries too, but not oclif.
  text: /node_modules\/(leven|strip-json-comments|@exodus\/bytes)\//,
  oclif: /node_modules\//,
  cli: /^src\/cli\//,
  core: /^src\/(core|causes|sql|redaction|wire)\//,
  store: /^src\/store\//,
  checkers: /^(checkers|nodes)\//,
  judge: /^src\//,
};

export function startupChunks(root: string): CodeSplittingGroup {
  let stageOf: ReadonlyMap<string, string> | undefined;
  return {
    debugName: 'startup',
    includeDependenciesRecursively: false,
    name(id, context) {
      stageOf ??= stagesOfModules(root, context);
      const stage = stageOf.get(id);
      const layer = Object.keys(layers).find((name) => layers[name]!.test(relative(root, id)));
      return stage === undefined || layer === undefined ? undefined : `${stage}-${layer}`;
    },
  };
}

function stagesOfModules(root: string, context: ChunkingContext): Map<string, string> {
  const stageOf = new Map<string, string>();
  const visit = (id: string, stage: string): void => {
    if (stageOf.has(id)) return;
    stageOf.set(id, stage);
    for (const imported of context.getModuleInfo(id)?.importedIds ?? []) visit(imported, stage);
  };
  for (const [stage, files] of Object.entries(stages))
    for (const file of files) visit(join(root, file), stage);
  return stageOf;
}
