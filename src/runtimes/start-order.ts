/** The first start of a cluster: each role once those that it depends on are ready or finished. */
import { DspError, environmentError, messageOf } from '../core/errors.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { Deployment } from '../core/model/roles.ts';
import { rulesOf } from '../core/model/rules.ts';
import type { PrepareContext } from '../core/seams/role.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import { confineInitFiles } from './user-databases/init-scripts.ts';

/** `start` resolves when a node is ready, or a job has finished. Rejects with the first error. */
export async function startInOrder(
  { system, topology }: Deployment,
  start: (node: NodeId, isJob: boolean) => Promise<void>,
): Promise<void> {
  const started = new Map<string, Promise<unknown>>();
  const startRole = (name: string): Promise<unknown> => {
    if (started.has(name)) return started.get(name)!;
    const { nodes, job } = topology.roles.find((role) => role.name === name)!;
    const { dependsOn = [] } = system.roles[name]!;
    const startNodes = () => Promise.all(nodes.map((node) => start(node, job)));
    const starting =
      dependsOn.length === 0
        ? startNodes()
        : Promise.all(dependsOn.map(startRole)).then(startNodes);
    started.set(name, starting);
    return starting;
  };
  await Promise.all(topology.roles.map(({ name }) => startRole(name)));
}

/** Calls `prepare` of every role that has one. */
export async function prepareRoles(
  spec: ClusterSpec,
  context: Omit<PrepareContext, 'role'>,
): Promise<void> {
  const followsImages = context.runtime !== 'sim' || rulesOf(spec).followsImages;
  const common = { ...context, followsImages, confine: confineInitFiles(spec) };
  for (const [name, role] of Object.entries(spec.system.roles)) {
    const notes = new Set<string>();
    const note = (line: string): void => {
      if (!notes.has(line)) spec.warn?.(`${name}: ${line}`);
      notes.add(line);
    };
    try {
      await role.prepare?.({ ...common, role: name, note });
    } catch (thrown) {
      context.signal.throwIfAborted();
      throw thrown instanceof DspError
        ? thrown
        : environmentError(`cannot prepare ${name}: ${messageOf(thrown)}`, undefined, thrown);
    }
  }
}
