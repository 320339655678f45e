/**
 * Serves follower reads: a `get` that carries the newest log index that its client has seen is
 * served from this node's own state, without the leader.
 */
import type { Value } from '../../src/core/seams/system.ts';
import type { Serve } from '../kit/request-server.ts';
import { boundedStaleness, type AskLeader } from '../patterns/follower-reads/bounded-staleness.ts';
import type { FollowerReads } from '../patterns/follower-reads/follower-reads.ts';
import type { VisibleValue } from '../patterns/follower-reads/visible-state.ts';
import type { CommittedLog } from '../patterns/high-water-mark/committed-log.ts';
import { logIndex } from '../patterns/write-ahead-log/entry.ts';
import type { WriteAheadLog } from '../patterns/write-ahead-log/write-ahead-log.ts';
import type { Env } from '../sdk/env.ts';
import type { KeyValueStore } from './key-value.ts';
import type { Command, StoreCall } from './messages.ts';
import type { Options } from './options.ts';

export interface LocalReadsParts {
  readonly followerReads: FollowerReads;
  /** Chooses the value that a read returns: the committed one, unless a bug is planted. */
  readonly visible: VisibleValue;
  readonly store: Pick<KeyValueStore, 'get'>;
  readonly log: Pick<WriteAheadLog<Command>, 'first' | 'last' | 'entryAt'>;
  readonly committed: Pick<CommittedLog, 'mark'>;
  /** Serves all other requests. */
  readonly otherwise: Serve<StoreCall>;
}

export function localReads(
  env: Pick<Env, 'node' | 'monotonicNow'>,
  options: Pick<Options, 'read-stale-ms-max'>,
  parts: LocalReadsParts,
): Serve<StoreCall> {
  const askNewestIndex = newestEntry(env, options, parts.otherwise);
  return (request, reply) => {
    if (request.call !== 'get' || request.seen === undefined)
      return parts.otherwise(request, reply);
    const { key, seen } = request;
    const committed = (): Value => parts.store.get(key);
    const value = (): unknown =>
      parts.visible(key, { committed, logged: () => valueInLog(parts, key) ?? committed() });
    const refused = (): void => reply({ ok: false, code: 'read-unanswered' });
    const readFrom = (index: number): void =>
      parts.followerReads.read(index, {
        ready: (at) => reply({ ok: true, value: value(), at }),
        refused,
      });
    // Without a limit on staleness, the node only has to catch up with the client. With one, it
    // must also reach an entry that was the leader's newest recently enough.
    if (askNewestIndex === undefined) return readFrom(seen);
    void askNewestIndex().then((entry) =>
      entry === undefined ? refused() : readFrom(Math.max(seen, entry)),
    );
  };
}

/** How a follower gets the leader's newest entry; undefined if results may be of any age. */
function newestEntry(
  env: Pick<Env, 'node' | 'monotonicNow'>,
  { 'read-stale-ms-max': staleMsMax }: Pick<Options, 'read-stale-ms-max'>,
  ask: Serve<StoreCall>,
): AskLeader | undefined {
  if (staleMsMax === 0) return undefined;
  let requestCount = 0;
  const askLeader: AskLeader = () =>
    new Promise((resolve) => {
      ask({ client: env.node, number: ++requestCount, call: 'newest-entry' }, (reply) =>
        resolve(reply.ok ? logIndex(Number(reply.value)) : undefined),
      );
    });
  return boundedStaleness(env, staleMsMax, askLeader);
}

/**
 * The value of the key's newest uncommitted `put`, that is, one above the high-water mark
 * `committed.mark`; undefined if there is none.
 */
function valueInLog({ log, committed }: LocalReadsParts, key: string): Value | undefined {
  // While a snapshot replaces the log, the log begins above the mark.
  const end = Math.max(committed.mark, log.first - 1);
  for (let index = log.last.index; index > end; index = logIndex(index - 1)) {
    const { command } = log.entryAt(index);
    if (command.call === 'put' && command.key === key) return command.value;
  }
  return undefined;
}
