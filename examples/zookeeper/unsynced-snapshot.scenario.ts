import { defineScenario } from 'dsp-harness';

// A new server syncs its log but not its first snapshots, and refuses to start without one.
export default defineScenario({
  name: 'unsynced-snapshot',
  async run({ cluster }) {
    await cluster.losePower(cluster.nodes);
  },
});
