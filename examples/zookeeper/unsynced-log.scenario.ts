import { defineScenario } from 'dsp-harness';

// A restarted server counts the unsynced end of its old log file as stored, and syncs only the new.
export default defineScenario({
  name: 'unsynced-log',
  repeat: 5,
  async run({ cluster, until, load }) {
    const follower = await cluster.follower();
    await until.event('snapshot-taken', { at: follower });
    await cluster.kill(follower, { at: 'before-sync:version-2/log.*' });
    load.hold(); // Another snapshot would cover the hole.
    await cluster.heal();
    load.usual();
    await until.writes(1, { at: follower });
    await cluster.losePower(follower, { state: 'only-lost:version-*/log.*' });
  },
});
