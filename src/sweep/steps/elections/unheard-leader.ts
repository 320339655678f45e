/**
 * Lets a node win an election, and kills its voters before its first message reaches them. They
 * have then voted, but hold no entry of the new generation. Slow links make that moment last.
 */
import type { NodeStatus } from '../../../core/seams/system.ts';
import {
  type Delays,
  exceptNodes,
  linksFrom,
  type NodeGroup,
  quickPollMs,
  type Stage,
} from './stage.ts';
import { Unreached } from '../../unreached.ts';

/** A vote must make its round trip well within an election timeout. */
const delayShares = [0.28, 0.28, 0.15];
const delaySecondsMax = 0.4;

export interface UnheardLeader {
  readonly leader: NodeStatus;
  readonly voters: NodeGroup;
  /** The voters were certainly dead before a message of the leader could arrive. */
  readonly wasInTime: boolean;
}

/** Some attempts have a shorter delay, for nodes that soon give up on a request. */
export const slowElection = ({ majority, electionSeconds }: Stage, attempt: number): Delays => ({
  links: linksFrom(majority, majority),
  seconds: Math.min(delaySecondsMax, electionSeconds * delayShares[attempt % delayShares.length]!),
});

/** The majority must have `delays`, and no leader. `lateSeconds` delays the voters' restart. */
export async function electUnheard(
  stage: Stage,
  delays: Delays,
  { lateSeconds = 0, generationMax = Infinity } = {},
): Promise<UnheardLeader> {
  const { controls, majority, first } = stage;
  const seconds = controls.stopwatch();
  // The leader was elected after the poll before the last one began.
  let pollEnds = [0, 0];
  const find = (statuses: readonly NodeStatus[]): NodeStatus | undefined => {
    if (statuses.some(({ generation }) => generation > generationMax))
      throw new Unreached('the first election took more than one generation');
    const found = statuses.find(
      ({ role, generation }) => role === 'leader' && generation > first.generation,
    );
    if (found === undefined) pollEnds = [pollEnds[1]!, seconds()];
    return found;
  };
  const secondsMax = Math.max(
    controls.timings.outageSeconds(stage.role),
    8 * stage.electionSeconds,
  );
  const leader = await stage.watch(majority, find, secondsMax, quickPollMs);
  if (leader === undefined) throw new Unreached('no leader was elected over slow links');
  const voters = exceptNodes(majority, leader.node);
  await stage.kill(voters, lateSeconds);
  return { leader, voters, wasInTime: seconds() - pollEnds[0]! < delays.seconds };
}
