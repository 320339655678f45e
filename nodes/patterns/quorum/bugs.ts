/** Wrong on purpose: quorums that may have no member in common. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { elections } from '../leader-and-followers/elections.ts';
import type { MakeElections } from '../leader-and-followers/member.ts';
import { openWriteAheadLog, type OpenLog } from '../write-ahead-log/write-ahead-log.ts';
import { quorum, quorumOf, type MakeQuorum } from './quorum.ts';

export const quorumBugs = {
  'half-is-enough': {
    mistake: 'counts half of the members as a quorum (2 of 4, 2 of 5)',
    shows: {
      under: ['partition', 'succession'],
      as: ['not-linearizable', 'committed-entries-agree', 'one-leader-per-generation'],
    },
    part: (members) => quorumOf(members, Math.max(1, Math.floor(members.length / 2))),
  },
} satisfies PlantedBugs<MakeQuorum>;

/** Elections that do not count all members. */
export const electionQuorumBugs = {
  'count-reachable-only': {
    mistake: 'is elected by a majority of the members that it reaches, not of all',
    shows: { under: ['partition'], as: ['not-linearizable', 'committed-entries-agree'] },
    part: (member, callbacks) => {
      const reachable = new Set([member.env.node, ...member.others]);
      const send: typeof member.send = (to, message, delivery) => {
        const isSent = member.send(to, message, delivery);
        if (isSent) reachable.add(to);
        else reachable.delete(to);
        return isSent;
      };
      const isMet = (votes: Iterable<NodeId>): boolean => quorum([...reachable]).isMet(votes);
      return elections({ ...member, send, quorum: { ...member.quorum, isMet } }, callbacks);
    },
  },
} satisfies PlantedBugs<MakeElections>;

/** Members that have lost state that a quorum relies on. */
export const amnesiaBugs = {
  // nats-server#7567: a node lost its last writes in a power failure, and voted as if it had them.
  'vote-after-amnesia': {
    mistake: 'restarts without its log after a crash, and votes as if it never had one',
    shows: {
      under: ['power-loss', 'kill'],
      as: ['not-linearizable', 'committed-entries-agree', 'committed-entries-stay'],
    },
    part: async (env, options) => {
      const log = await openWriteAheadLog<never>(env, options);
      if (log.last.index >= log.first) await log.cutFrom(log.first);
      return log;
    },
  },
} satisfies PlantedBugs<OpenLog>;
