/**
 * How an etcd member is started. A process gets its settings in a file, because before 3.5.13 no
 * flag sets how far a follower may lag before it needs a snapshot. A container gets flags, because
 * dsp cannot write to its temporary folder.
 */
import type { Role, RoleNode } from '../../src/core/seams/role.ts';
import { readOptions } from './options.ts';

export const clientPort = 2379;
export const peerPort = 2380;
const settingsFile = 'etcd.json';

export const etcdProgram = {
  command(node) {
    if (node.runtime === 'process')
      return ['etcd', '--config-file', `${node.temporaryFolder}/${settingsFile}`];
    const flags = Object.entries(settingsOf(node)).map(([flag, value]) => [`--${flag}`, value]);
    return ['etcd', ...flags.flat().map(String)];
  },

  // Unlike a flag, a variable that a version does not know is only a warning.
  environment: (node): Record<string, string> =>
    node.runtime === 'process'
      ? {}
      : {
          ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES: String(catchUpEntriesOf(node)),
          ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: String(compactionBatchOf(node)),
        },

  temporaryFiles: (node) => ({
    [settingsFile]: JSON.stringify({
      ...settingsOf(node),
      // Only the flag is on by default.
      'enable-grpc-gateway': true,
      // One setting under the names of 3.4, of 3.5.13 and of 3.6. etcd ignores unknown names and
      // their case. 3.6 knows the last two, and refuses to have both if both are in lower case.
      SnapshotCatchUpEntries: catchUpEntriesOf(node),
      'experimental-snapshot-catch-up-entries': catchUpEntriesOf(node),
      'Snapshot-Catchup-Entries': catchUpEntriesOf(node),
      'experimental-compaction-batch-limit': compactionBatchOf(node),
      'Compaction-Batch-Limit': compactionBatchOf(node),
    }),
  }),
} satisfies Partial<Role>;

/** How many entries the log keeps before the last snapshot. */
const catchUpEntriesOf = ({ options }: RoleNode): number =>
  Math.ceil(readOptions(options).snapshotCount / 2);

const compactionBatchOf = ({ options }: RoleNode): number =>
  readOptions(options).compactionBatchLimit;

/**
 * On a disk that was used before, etcd uses the members stored there and ignores the initial
 * cluster. So `existing` matters only to a member that was replaced, or that crashed in its first
 * start. A single member has no peer to join.
 */
function settingsOf(node: RoleNode): Readonly<Record<string, string | number>> {
  const { id, listenHost, members, dataFolder, options, isRestart } = node;
  const { heartbeatMs, electionTimeoutMs, snapshotCount, backendBatchLimit } = readOptions(options);
  const peerUrl = (host: string) => `http://${host}:${peerPort}`;
  const clientUrl = (host: string) => `http://${host}:${clientPort}`;
  return {
    name: id,
    'data-dir': dataFolder,
    'listen-peer-urls': peerUrl(listenHost),
    'initial-advertise-peer-urls': peerUrl(id),
    'listen-client-urls': clientUrl(listenHost),
    'advertise-client-urls': clientUrl(id),
    'initial-cluster': members.map((member) => `${member}=${peerUrl(member)}`).join(','),
    'initial-cluster-state': isRestart && members.length > 1 ? 'existing' : 'new',
    'heartbeat-interval': heartbeatMs,
    'election-timeout': electionTimeoutMs,
    'snapshot-count': snapshotCount,
    'backend-batch-limit': backendBatchLimit,
  };
}
