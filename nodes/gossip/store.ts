/**
 * Sets and registers, built from entries that only their owner writes.
 *
 * A set is the union of what all nodes have added to it. A register has the value of the last
 * write. The order of writes does not depend on clocks: a write has a number one higher than all
 * writes of that key that its node knows. Of two concurrent writes with the same number, the one of
 * the higher node id wins everywhere.
 */
import type { Value } from '../../src/core/seams/system.ts';
import type { Env } from '../sdk/env.ts';
import { okReply, type ClientReply } from '../kit/requests.ts';
import type { VersionedEntries } from '../patterns/gossip-dissemination/versioned-entries.ts';
import type { GossipCall } from './calls.ts';
import type { OwnEntries } from './own-entries.ts';

/** One node's latest write of a register. */
interface Register {
  /** The write's number, as described above. */
  readonly count: number;
  readonly writer: string;
  readonly value: Value;
}

const neverWritten: Register = { count: 0, writer: '', value: null };

type StoreCall = Extract<GossipCall, { readonly set: string } | { readonly key: string }>;

/** Serves calls from this node's entries. A write is acknowledged once it is on disk. */
export function gossipStore({ node }: Pick<Env, 'node'>, entries: VersionedEntries) {
  const elementsOf = (set: string): readonly number[] => [
    ...new Set(entries.withKey(`set/${set}`).flatMap(({ value }) => value as readonly number[])),
  ];
  /** The winning write among all nodes. `ownWrite` may be one that is not on disk yet. */
  const lastWrite = (key: string, ownWrite?: Register): Register =>
    [ownWrite ?? neverWritten, ...entries.withKey(`register/${key}`).map(({ value }) => value)]
      .map((each) => each as Register)
      .reduce((last, each) => (isLater(each, last) ? each : last));

  return (
    ownEntries: OwnEntries,
    request: StoreCall,
    reply: (reply: ClientReply) => void,
  ): void => {
    const write = (key: string, change: (before: unknown) => unknown): void => {
      if (!ownEntries.write(key, change, () => reply(okReply)))
        reply({ ok: false, code: 'queue-full' });
    };
    switch (request.call) {
      case 'read-set':
        return reply({ ok: true, value: elementsOf(request.set) });
      case 'get':
        return reply({ ok: true, value: lastWrite(request.key).value });
      case 'add-to-set':
        return write(`set/${request.set}`, (before = []) => [
          ...new Set([...(before as readonly number[]), request.element]),
        ]);
      case 'put':
        return write(`register/${request.key}`, (before) => ({
          count: lastWrite(request.key, before as Register | undefined).count + 1,
          writer: node,
          value: request.value,
        }));
    }
  };
}

const isLater = (one: Register, other: Register): boolean =>
  one.count === other.count ? one.writer > other.writer : one.count > other.count;
