import { defineScenario } from 'dsp-harness';

// The first chunk of a snapshot makes a deposed leader commit the entries that only it has.
export default defineScenario({
  name: 'deposed-leader',
  repeat: 10,
  async run({ cluster, until }) {
    const old = await cluster.leader();
    await cluster.isolate(old);
    // Reads are entries too, so the new leader takes a snapshot meanwhile.
    await until.writes(60, { notAt: old });
  },
});
