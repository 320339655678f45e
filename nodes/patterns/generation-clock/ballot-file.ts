/**
 * A node's generation and its vote, in one small file.
 *
 * A node without this file could vote twice in one generation, so a file that cannot be read stops
 * the node: reading it throws `DiskDamaged`.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Files } from '../../sdk/files.ts';
import { readSmallFile, writeSmallFile } from '../../sdk/small-file.ts';
import { noGeneration, type Generation } from './generation.ts';

export interface VoteRecord {
  readonly generation: Generation;
  /** The candidate that this node voted for in that generation. */
  readonly votedFor: NodeId | undefined;
}

export const emptyBallot: VoteRecord = { generation: noGeneration, votedFor: undefined };

const fileName = 'generation';

/** The empty ballot for a node that never wrote one. */
export const readBallot = async (files: Files): Promise<VoteRecord> => ({
  ...emptyBallot,
  ...((await readSmallFile(files, fileName)) as Partial<VoteRecord> | undefined),
});

/** Resolves when the ballot is durable. */
export const writeBallot = (files: Files, ballot: VoteRecord): Promise<void> =>
  writeSmallFile(files, fileName, ballot);
