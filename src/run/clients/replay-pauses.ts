/** Pauses and resumes the replay on the SQL replicas that dsp has started, past all link faults. */
import { isDeepStrictEqual } from 'node:util';
import { databaseAddresses } from '../../wire/database-addresses.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { roleAt } from '../../core/model/roles.ts';
import type { AdminQuery, ReplayControl } from '../../wire/protocols/common/replay.ts';
import { protocolOfUrl } from '../../wire/protocols/registry.ts';
import { driverFor } from '../../wire/protocols/sql-drivers.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { ReplayPauses } from '../../core/seams/stalls.ts';
import type { System } from '../../core/seams/system.ts';
import { type Clock, nsPerMs } from '../../core/time.ts';

interface SqlServer {
  readonly replay: ReplayControl;
  readonly query: AdminQuery;
}

/** Another nemesis may have frozen the server. */
const queryMsMax = 5000;

export function replayPausesOf(cluster: Cluster, system: System): ReplayPauses {
  const paused = new Map<NodeId, SqlServer>();
  return {
    async pause({ from, to }) {
      const primary = sqlServerAt(to, cluster, system);
      const replica = sqlServerAt(from as NodeId, cluster, system);
      if (primary === undefined || replica === undefined) return false;
      // The primary may be down, or refuse the account. Its stream can be held all the same.
      if (!(await primary.replay.waitsForReplica(primary.query).catch(() => false))) return false;
      const { replay, query } = replica;
      if (!(await replay.isApplying(query))) return false;
      // This changes nothing, but fails for an account that could not undo the pause.
      await query(replay.resume);
      // Noted first, because a statement that times out may still run.
      paused.set(from as NodeId, replica);
      await query(replay.pause);
      return true;
    },
    async isAnyPaused() {
      for (const { replay, query } of paused.values())
        if (!(await replay.isApplying(query).catch(() => true))) return true;
      return false;
    },
    async resume() {
      for (const [node, { replay, query }] of paused) {
        // A server that is down applies changes again when it starts.
        const isResumed = await query(replay.resume).then(
          () => true,
          async () => (await cluster.nodes.state(node)) === 'dead',
        );
        if (isResumed) paused.delete(node);
      }
      return [...paused.keys()];
    },
  };
}

function sqlServerAt(node: NodeId, cluster: Cluster, system: System): SqlServer | undefined {
  const role = roleAt({ system, topology: cluster.topology }, node);
  if (role.external || role.url === undefined) return undefined;
  const { host, port } = cluster.nodes.address!(node);
  const url = role.adminUrl?.({ host, port }) ?? role.url({ host, port });
  const protocol = protocolOfUrl(url);
  // A URL with a fixed address could be that of the developer's own database.
  const addresses = databaseAddresses('url', url).map(({ address }) => address);
  if (!protocol?.replay || !isDeepStrictEqual(addresses, [{ host, port }])) return undefined;
  const query = queryAt(protocol.trustedUrl?.(url) ?? url, cluster.clock);
  return { replay: protocol.replay, query };
}

/** Each statement gets a new connection, because the server may have restarted since the last. */
function queryAt(url: string, clock: Clock): AdminQuery {
  return async (text) => {
    const driver = driverFor(url)!;
    const library = (await import(driver.packageName)) as { default: unknown };
    const connection = driver.connect(library.default, url);
    const cancelTimeout = clock.after(queryMsMax * nsPerMs, () => connection.destroy());
    const tables = await connection.query(text, undefined).finally(cancelTimeout);
    return tables.flatMap(({ columns, rows }) =>
      rows.map((row) => Object.fromEntries(columns.map((name, index) => [name, row[index]]))),
    );
  };
}
