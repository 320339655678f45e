/**
 * Chooses how the nodes' traces and assertions reach the run's folder: through bind mounts, or, if
 * the daemon cannot write there, through the courier, a helper container (`courier.ts`).
 */
import { usesEnv } from '../../core/model/roles.ts';
import { AssertionFiles, assertionsFolder } from '../assertions/real-nodes.ts';
import { neverLost } from '../cluster.ts';
import { filesByCourier } from './courier.ts';
import { type DockerRun, runFile } from './docker-run.ts';
import type { NodeFiles } from './node-files.ts';

/** Mounts the run's own folders where the daemon allows it. `ownImage` builds dsp's image. */
export async function openNodeFiles(
  run: DockerRun,
  ownImage: () => Promise<string>,
  clockOffsetNs: number,
): Promise<NodeFiles> {
  const { spec, daemon } = run;
  // dsp's own demo nodes (`usesEnv`) create trace files, which must belong to our user. Third-party
  // servers only write to assertion files that dsp has created, so sharing the folder is enough.
  const canMount = usesEnv(spec.system) ? daemon.writesAsUser : daemon.sharesFiles;
  if (!canMount) return filesByCourier(run, await ownImage(), clockOffsetNs);
  const assertions = new AssertionFiles(spec, clockOffsetNs);
  return {
    assertions,
    traceFolder: (node) => runFile(spec, 'nodes', node),
    assertionsFolder: (node) => assertionsFolder(spec.runFolder, node),
    beforeStart: async (node) => assertions.beforeStart(node),
    lost: neverLost,
    [Symbol.asyncDispose]: async () => assertions[Symbol.dispose](),
  };
}
