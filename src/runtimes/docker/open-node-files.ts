/**
 * Chooses how the nodes' traces and assertions reach the run's folder: through bind mounts, or
 * through the courier (`courier.ts`) if the daemon cannot write there.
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
  // Traces are created by the nodes, so their owner matters. The controller creates assertion
  // files.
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
