/**
 * How a member that lags gets what it missed: the chosen values, or the whole state if another
 * member has discarded some of them. It asks again at each heartbeat, so any message may get lost.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import { noGeneration } from '../generation-clock/generation.ts';
import { snapshotReceiver } from '../low-water-mark/installing.ts';
import type { SnapshotChunk, SnapshotReceived } from '../low-water-mark/messages.ts';
import type { ReplicatedState } from '../low-water-mark/replicated-state.ts';
import { snapshotSender } from '../low-water-mark/sending.ts';
import type { Acceptor } from './acceptor.ts';
import type { ChosenLog } from './chosen-log.ts';
import type { Learn, Learned, PaxosMessage } from './messages.ts';

export interface CatchingUp<Command> {
  /** Asks the other member for all chosen values that this one lacks. */
  ask(peer: NodeId): void;
  /** Sends a member the values that it asked for, or a snapshot if some are discarded. */
  receiveLearn(to: NodeId, message: Learn): void;
  /** Receives chosen values, and asks for more if there may be more. */
  receiveLearned(from: NodeId, message: Learned<Command>): void;
  /** Receives a part of the state. Runs in the update queue. */
  receiveSnapshotChunk(from: NodeId, chunk: SnapshotChunk): Promise<void>;
  /** Receives the other member's reply: how much of the state it has received. */
  receiveSnapshotReply(from: NodeId, message: SnapshotReceived): void;
}

export interface CatchingUpOptions<Command> {
  readonly acceptor: Acceptor<Command>;
  /** The values that this member knows as chosen. Its `mark` is the last applied slot. */
  readonly chosen: ChosenLog<Command>;
  readonly state: ReplicatedState;
  /** How long a chunk of a snapshot waits for its reply before it may be sent again. */
  readonly replyMsMax: number;
  /** Makes the member's current state durable. */
  readonly compact: () => Promise<void>;
  readonly send: (to: NodeId, message: PaxosMessage<Command>) => void;
}

/** The most values in one reply. This many fit into one network frame, whatever their size. */
const valuesMax = 64;

/**
 * The snapshot sender is shared with the replicated log, where a snapshot replaces a numbered
 * append and ends with the reply to that. Paxos has no appends, so every transfer has this number.
 */
const transferNumber = 0;

export function catchingUp<Command>(
  env: Pick<Env, 'monotonicNow' | 'log'>,
  { acceptor, chosen, state, replyMsMax, compact, send }: CatchingUpOptions<Command>,
): CatchingUp<Command> {
  const sender = snapshotSender(env, {
    replyMsMax,
    snapshots: {
      get newest() {
        const at = { index: chosen.mark, generation: noGeneration };
        return { at, state: JSON.stringify(state.save()) };
      },
    },
    send(to, chunk) {
      send(to, chunk);
      return true;
    },
  });
  const receiver = snapshotReceiver({
    has: (slot) => slot <= chosen.mark,
    async install({ at, state: text }) {
      state.load(JSON.parse(text));
      chosen.skipTo(at.index);
      await compact();
    },
  });
  const ask = (peer: NodeId, hasSnapshot: boolean): void =>
    send(peer, { kind: 'learn', after: chosen.mark, hasSnapshot });
  return {
    ask: (peer) => ask(peer, false),
    receiveLearn(to, { after, hasSnapshot }) {
      if (hasSnapshot) sender.receiveAppendReply(to, transferNumber);
      if (after < acceptor.forgotten) return void sender.send(to, transferNumber);
      const known = acceptor.valuesAfter(after).filter(({ slot }) => slot <= chosen.mark);
      const values = known.slice(0, valuesMax);
      if (values.length > 0) send(to, { kind: 'learned', values });
    },
    receiveLearned(from, { values }) {
      const before = chosen.mark;
      for (const value of values) chosen.learn(value);
      // A full reply that brought progress may have more behind it.
      if (values.length === valuesMax && chosen.mark > before) ask(from, false);
    },
    async receiveSnapshotChunk(from, chunk) {
      const progress = await receiver.receive(chunk);
      if (progress === 'installed') ask(from, true);
      else send(from, { kind: 'snapshot-received', at: chunk.at, ...progress });
    },
    receiveSnapshotReply: (from, message) => sender.receive(from, message),
  };
}
