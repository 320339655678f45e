import { defineScenario } from 'dsp-harness';

// A node that finds a snapshot newer than the start of its journal discards the whole journal.
export default defineScenario({
  name: 'kill-after-snapshot',
  repeat: 10,
  async run({ cluster }) {
    await cluster.kill(cluster.nodes, { at: 'after-rename:dump.tmp' });
  },
});
