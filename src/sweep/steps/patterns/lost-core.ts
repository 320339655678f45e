/**
 * A data node is cut from the consistent core for longer than its lease, and still reaches the
 * other data nodes and its clients. It must not act on what the core had assigned to it.
 */
import type { NodeId } from '../../../core/model/ids.ts';
import { backingOf } from '../../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { defineStep } from '../../define-step.ts';
import { exceptNodes } from '../elections/stage.ts';
import { follows } from './declared.ts';
import { beyondLeaseSeconds } from './lease-time.ts';
import { inRounds } from './rounds.ts';

/** The core is another role that this one talks to, or its own members that serve no clients. */
const coreOf = (role: RoleNodes, withoutClients: readonly NodeId[] = []): readonly NodeId[] =>
  backingOf(role).alsoFrom ?? withoutClients;

export const lostCore = defineStep({
  name: 'lost-core',
  manual: {
    table: 'patterns',
    patterns: ['consistent-core'],
    what: 'Each data node is cut from the coordinating cluster for longer than its lease, but still reaches its peers and clients',
    finds: 'a node acts on an outdated assignment',
  },
  target: 'one',
  group: 'ownership',
  condition: 'a node is cut from the core alone, for longer than a lease',
  faults: [{ family: 'partition', target: 'one' }],
  appliesTo: (role, run) =>
    role.servesClients &&
    coreOf(role, run.resolved.system.withoutClients).length > 0 &&
    follows(role, run, ['consistent-core']),
  async run({ cluster, until, controls, role }) {
    const core = coreOf(role, controls.environment.withoutClients);
    const nodes = exceptNodes((await controls.membersOf(role)).order, ...core).toReversed();
    const seconds = Math.max(beyondLeaseSeconds(controls), controls.timings.outageSeconds(role));
    await inRounds(controls, nodes.length, async (round) => {
      await cluster.isolate(nodes[round]!, { from: core, mode: 'blackhole' });
      await until.elapsed(seconds);
      await cluster.heal('partition');
      const cut = nodes.slice(0, round + 1).join(', ');
      controls.observe(`${cut} lost ${core.join(', ')} in turn, for ${seconds.toFixed(1)} s`);
    });
  },
});
