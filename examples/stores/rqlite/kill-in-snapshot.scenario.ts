import { defineScenario } from 'dsp-harness';

// `clean_snapshot` already vouches for the new database, and the stored snapshot is the old one.
export default defineScenario({
  name: 'kill-in-snapshot',
  repeat: 3,
  async run({ cluster, until }) {
    const follower = await cluster.follower();
    await until.event('snapshot-taken', { at: follower });
    await cluster.kill(follower, { at: 'before-rename:wsnapshots/*.tmp' });
    await cluster.heal();
    await cluster.makeLeader(follower);
  },
});
