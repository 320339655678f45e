/** Chooses the sizes of quorums, so that every read has a replica in common with every write. */
import { majorityOf } from '../../../src/core/model/ids.ts';
import type { Quorums } from './leaderless-quorum.ts';

export type ChooseQuorums = typeof chooseQuorums;

/** Majorities unless configured otherwise; 0 means not configured. */
export const chooseQuorums = (members: number, configured: Quorums): Quorums => ({
  read: configured.read || majorityOf(members),
  write: configured.write || majorityOf(members),
});
