/** Pauses the replay of WAL on a standby of PostgreSQL. */
import type { ReplayControl } from '../common/replay.ts';

export const postgresReplay: ReplayControl = {
  async waitsForReplica(primary) {
    const [row] = await primary('SHOW synchronous_standby_names');
    return row!['synchronous_standby_names'] !== '';
  },
  // The functions for replay fail outside recovery: on a logical subscriber, or after a promotion.
  async isApplying(replica) {
    const [row] = await replica(
      'SELECT pg_is_wal_replay_paused() AS is_paused WHERE pg_is_in_recovery()',
    );
    return row?.['is_paused'] === false;
  },
  pause: 'SELECT pg_wal_replay_pause()',
  resume: 'SELECT pg_wal_replay_resume() WHERE pg_is_in_recovery()',
};
