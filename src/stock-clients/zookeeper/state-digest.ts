/**
 * A digest of the stock client's znodes, as one server has them. Its index is the last transaction
 * that changed one of them, so the sessions that are opened to read them do not move it.
 *
 * ZooKeeper's own `hash` command is off by default, and has only every 128th transaction.
 */
import { createHash } from 'node:crypto';
import type { StateDigest } from '../../core/seams/node.ts';
import type { ZooKeeperConnection } from './connection.ts';

/** The reads are not atomic, so this is meant for a time without writes. */
export async function readStateDigest(
  connection: Pick<ZooKeeperConnection, 'children' | 'get'>,
  root: string,
): Promise<StateDigest | undefined> {
  const children = await connection.children(root);
  if (children.length === 0) return undefined;
  const paths = [root, ...children.toSorted().map((name) => `${root}/${name}`)];
  const znodes = await Promise.all(paths.map((path) => connection.get(path)));
  const hash = createHash('sha256').update(JSON.stringify([paths, znodes]));
  return {
    index: znodes.reduce((newest, znode) => Math.max(newest, znode?.modifiedZxid ?? 0), 0),
    digest: hash.digest('hex').slice(0, 16),
  };
}
