import { defineScenario } from 'dsp-harness';

// The leader's snapshot is stored, and `clean_snapshot` still vouches for the old database.
export default defineScenario({
  name: 'kill-in-install',
  repeat: 3,
  async run({ cluster, until }) {
    const follower = await cluster.follower();
    await until.event('snapshot-taken', { at: follower });
    await cluster.isolate(follower);
    await until.event('snapshot-taken', { at: await cluster.leader(), count: 2, secondsMax: 90 });
    await cluster.kill(follower, {
      at: 'before-unlink:clean_snapshot',
      during: () => cluster.heal(),
    });
    await cluster.heal();
    await cluster.makeLeader(follower);
  },
});
