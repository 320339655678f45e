/**
 * Stops the thread that applies changes on a semi-synchronous replica. MySQL says `source` and
 * `replica` in the names where MariaDB says `master` and `slave`.
 */
import type { ReplayControl } from '../common/replay.ts';

export const mysqlReplay: ReplayControl = {
  async waitsForReplica(primary) {
    const rows = await primary(`SHOW GLOBAL STATUS
      WHERE variable_name IN ('Rpl_semi_sync_source_status', 'Rpl_semi_sync_master_status')`);
    return rows.some((row) => row['Value'] === 'ON');
  },
  async isApplying(replica) {
    const rows = await replica('SHOW REPLICA STATUS');
    return rows.some((row) => (row['Replica_SQL_Running'] ?? row['Slave_SQL_Running']) === 'Yes');
  },
  pause: 'STOP REPLICA SQL_THREAD',
  resume: 'START REPLICA SQL_THREAD',
};
