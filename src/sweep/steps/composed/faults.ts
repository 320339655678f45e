/** What hits the node that a situation has singled out. */
import { defineFault } from '../../../config/definitions/define-step-part.ts';
import type { Fault } from '../../../core/seams/step-parts.ts';

const actionSeconds = 0.5;

export const kill = defineFault({
  name: 'kill',
  description: 'The victim is killed',
  needs: { faults: ['kill'] },
  inject: ({ cluster }, { victim }) => cluster.kill(victim),
});

export const powerLoss = defineFault({
  name: 'power-loss',
  description: 'The victim loses power, and all that it has not synced',
  needs: { faults: ['power-loss'] },
  inject: ({ cluster }, { victim }) => cluster.losePower(victim),
});

export const cut = defineFault({
  name: 'cut',
  description: 'The victim is cut off until the others react',
  needs: { faults: ['partition'] },
  async inject({ cluster, until }, { victim }) {
    await cluster.isolate(victim, { mode: 'blackhole' });
    await until.reaction();
  },
});

export const pause = defineFault({
  name: 'pause',
  description: 'The victim is paused until the others react',
  needs: { faults: ['pause'] },
  async inject({ cluster, until }, { victim }) {
    await cluster.pause(victim);
    await until.reaction();
  },
});

export const restart = defineFault({
  name: 'restart',
  description: "The situation's faults end, and the victim is shut down gracefully and restarted",
  needs: { faults: ['restart:all'] },
  async inject({ cluster }, { victim }) {
    // It may not get ready without its peers.
    await cluster.healExcept('restart');
    await cluster.restart(victim);
  },
});

export const powerLossOfAll = defineFault({
  name: 'power-loss-all',
  description: 'All nodes of the role lose power',
  needs: { faults: ['power-loss:all'] },
  inject: ({ cluster }) => cluster.losePower(cluster.nodes),
});

export const killOfAll = defineFault({
  name: 'kill-all',
  description: 'All nodes of the role are killed. It stands in for `power-loss-all`',
  needs: { faults: ['kill:all'] },
  inject: ({ cluster }) => cluster.kill(cluster.nodes),
});

export const action = (name: string): Fault =>
  defineFault({
    name,
    description: `The one-shot action ${name} runs, at the victim if it can choose`,
    needs: { faults: [name] },
    async inject({ cluster, until }, { victim }) {
      await cluster.repeat(name, victim);
      await until.elapsed(actionSeconds);
    },
  });
