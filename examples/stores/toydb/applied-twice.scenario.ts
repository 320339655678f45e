import { defineScenario } from 'dsp-harness';

// An entry's changes and the applied index are separate writes. After a kill between them, a node
// applies a BEGIN again, and numbers its transactions differently from the others.
export default defineScenario({
  name: 'applied-twice',
  repeat: 10,
  async run({ cluster, until }) {
    const follower = await cluster.follower();
    await cluster.kill(follower, { at: 'after-write:sql' });
    await cluster.heal();
    await until.writes(10);
    await cluster.makeLeader(follower);
  },
});
