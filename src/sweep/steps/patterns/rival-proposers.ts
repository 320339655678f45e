/**
 * Two proposers win one after the other, and the second knows nothing of the first. If they can
 * choose the same ballot, the first takes its own unfinished values for the chosen ones.
 *
 * The acceptors reach only their proposer, so with five nodes none of them can win itself.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { Unreached } from '../../unreached.ts';
import { electionScenario } from '../elections/election-scenario.ts';
import { exceptNodes, type NodeGroup } from '../elections/stage.ts';

const starAround = (centre: NodeId, nodes: NodeGroup): NodeGroup[] =>
  nodes.map((node) => [centre, node]);

export const rivalProposers = electionScenario({
  name: 'rival-proposers',
  what: 'A proposer wins without knowing of the previous winner. It needs 5 nodes',
  finds: 'two proposers can choose the same ballot',
  group: 'deposed',
  patterns: ['paxos'],
  condition: 'a proposer wins without knowing of the one before it',
  needs: { nodesMin: 5 },
  attemptsMax: 2,
  async play(stage) {
    const { controls, role, first, majority, load } = stage;
    const proposer = majority[0]!;
    const rival = first.node;
    await stage.connect(starAround(proposer, majority));
    await stage.commit([proposer], 2, first);
    await stage.connect([]);
    const stranded = await load.strand(proposer, 4);
    if (stranded === 0) throw new Unreached(`${proposer} received no write once it was cut off`);
    // An acceptor that still follows the proposer would tell the rival of its ballot.
    await controls.wait(controls.timings.outageSeconds(role));
    await stage.connect(starAround(rival, exceptNodes(role.nodes, proposer)));
    await stage.commit([rival], 4, first);
    controls.record.suspect = proposer;
    return `${proposer} was cut off with ${counted(stranded, 'write')}; ${rival} had been cut from it since before its election, and won`;
  },
});
