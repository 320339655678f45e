/** A leader that has been replaced is asked for a key that its successor has written. */
import { defineScenario } from 'dsp-harness';

export default defineScenario({
  name: 'old-leader',
  needs: { nodesMin: 3 },
  repeat: 3,
  async run({ cluster, until }) {
    const old = await cluster.leader();
    await cluster.isolate(old);
    await until.writes(5, { notAt: old });
    await until.reads(2, { at: old });
  },
});
