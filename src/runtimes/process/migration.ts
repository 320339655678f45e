/**
 * Finds the migration jobs that later runs may skip by starting from a snapshot of their databases;
 * see `snapshots.ts`.
 */
import type { NodeId } from '../../core/model/ids.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';

export interface Migration {
  readonly jobs: readonly NodeId[];
  readonly databases: readonly NodeId[];
  /** For each job, the databases that it depends on, directly or indirectly. */
  readonly databasesOf: ReadonlyMap<NodeId, readonly NodeId[]>;
}

/**
 * Returns undefined if no job qualifies. A job qualifies only if it depends on nothing but
 * ready-made servers and other skippable jobs, and on at least one database that can be
 * snapshotted. `isolated` says that nodes can connect only to the cluster and to `system.outside`.
 */
export function migrationOf(
  { system, topology }: ClusterSpec,
  isolated: boolean,
): Migration | undefined {
  const planned = new Map(topology.roles.map((role) => [role.name, role]));
  const maySkip = (name: string): boolean => {
    const { snapshot, service, mounts } = system.roles[name]!;
    // The role's `snapshot` setting decides. By default, a job may be skipped if dsp can observe
    // all its effects: it is a Compose service with known mounts that cannot connect to the
    // outside.
    const isObserved = isolated && !system.outside?.length && !!service && !!mounts;
    return planned.get(name)!.job && (snapshot ?? isObserved);
  };
  const databasesOf = new Map<NodeId, readonly NodeId[]>();
  for (const { name, nodes } of topology.roles.filter((role) => maySkip(role.name))) {
    const needed = new Set(system.roles[name]!.dependsOn);
    // The set grows during the loop, which collects the indirect dependencies too.
    for (const each of needed)
      for (const next of system.roles[each]!.dependsOn ?? []) needed.add(next);
    // Only a database that can be flushed to its files can be snapshotted.
    const databases = [...needed]
      .filter((each) => system.roles[each]!.stepped?.flush !== undefined)
      .flatMap((each) => planned.get(each)!.nodes);
    if (
      databases.length > 0 &&
      [...needed].every((each) => system.roles[each]!.readyMade || maySkip(each))
    )
      for (const node of nodes) databasesOf.set(node, databases);
  }
  const databases = [...new Set([...databasesOf.values()].flat())];
  return databases.length === 0
    ? undefined
    : { jobs: [...databasesOf.keys()], databases, databasesOf };
}
