import { defineScenario } from 'dsp-harness';

// As in unsynced-log, but the hole is so wide that it has the last write to some keys.
export default defineScenario({
  name: 'log-hole',
  repeat: 3,
  async run({ cluster, until }) {
    const follower = await cluster.follower();
    await cluster.slowDisk(follower, 1500); // Each sync covers many writes.
    await until.writes(10);
    await cluster.kill(follower, { at: 'before-sync:version-2/log.*' });
    await cluster.heal();
    await until.writes(5, { at: follower });
    await cluster.losePower(follower, { state: 'only-lost:version-*/log.*' });
  },
});
