/** Ways to heal in which no healthy peer repairs the victim before its damage can show. */
import { defineEnding } from '../../../config/definitions/define-step-part.ts';
import type { PlacedWaitOptions, ScenarioContext } from '../../../core/seams/scenario.ts';
import { largestMinorityOf } from './nodes.ts';

const writesWithoutPeer = 10;

export const peerAway = defineEnding({
  name: 'peer-away',
  description:
    "The victim's best peers are cut off while all else heals, so that every quorum needs the victim",
  needs: { faults: ['partition:one', 'partition:leader-alone'] },
  finish: (context, { peers }) => serveWithout(context, peers),
});

/** Cuts off as many of `peers` as leaves a majority, and has the others accept writes. */
export async function serveWithout(
  { cluster, until, load }: ScenarioContext,
  peers: readonly string[],
  wait: PlacedWaitOptions = {},
): Promise<void> {
  const away = peers.slice(0, largestMinorityOf(cluster.nodes));
  await cluster.isolate(away, { replaces: true });
  await cluster.healExcept('partition');
  load.usual();
  await until.writes(writesWithoutPeer, { notAt: away, ...wait });
}

export const victimLeads = defineEnding({
  name: 'victim-leads',
  description: 'The victim is made the leader, so that clients see its data',
  needs: { faults: ['partition:one', 'pause:leader'], leader: true },
  async finish({ cluster, until }, { victim }) {
    await cluster.heal();
    await until.settled();
    await cluster.makeLeader(victim);
  },
});

export const quietRestart = defineEnding({
  name: 'quiet-restart',
  description:
    'The clients stay quiet, so that no later snapshot repairs the disk, and the victim restarts on it',
  needs: { faults: ['kill'] },
  async finish({ cluster, until, load }, { victim }) {
    load.hold();
    await cluster.heal();
    await until.settled();
    await cluster.kill(victim);
    await cluster.heal();
    await until.settled();
  },
});
