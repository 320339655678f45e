/**
 * The leader's side of replication: what each follower has, and what to send it next.
 *
 * While a follower's log is known to match the leader's up to the next entry to send, appends are
 * sent without waiting for replies, as many as the pipeline allows. Entries that arrive while it is
 * full are sent with the next append, so batches grow with the load. When a follower lacks the
 * entry before an append, all later appends are useless too:
 *   appends of 4, 5 and 6 are in flight; the follower has only 2, and rejects each with a mismatch;
 *   going back once for each would send the same entries three times.
 * So only the first of these replies counts, and the next append is sent alone until the follower
 * replies.
 *
 * The channel delivers appends, but a busy follower may drop one. If an append gets no reply for
 * a while, an empty one is sent to find out what the follower has.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { RequestPipeline } from '../request-pipeline/request-pipeline.ts';
import {
  logIndex,
  noEntry,
  type LogEntry,
  type LogIndex,
  type LogPosition,
} from '../write-ahead-log/entry.ts';
import type { SliceLimits, WriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import { nextAfterMismatch } from './log-matching.ts';
import type { Appended, Mismatched } from './messages.ts';

export type AppendReply = Appended | Mismatched;

export interface ReplicationOptions<Command> {
  readonly log: WriteAheadLog<Command>;
  readonly followers: readonly NodeId[];
  readonly pipelineTo: (follower: NodeId) => RequestPipeline<AppendReply>;
  /**
   * Sends entries that follow `before`, or a snapshot if the log does not go back that far; false
   * if the follower's channel is full.
   */
  readonly send: (
    to: NodeId,
    number: number,
    before: LogPosition,
    entries: readonly LogEntry<Command>[],
  ) => boolean;
  readonly batch: SliceLimits;
}

export interface Replication {
  /** Sends new entries to every follower that can take another append. */
  replicate(): void;
  /** Receives a follower's reply to an append. */
  receive(follower: NodeId, reply: AppendReply): void;
  /** Called when appends to this follower may have been lost. */
  lost(follower: NodeId): void;
  /** The last entry that each follower is known to have on disk. */
  durable(): readonly LogIndex[];
  /** Stops sending. */
  end(): void;
}

interface Progress {
  readonly pipeline: RequestPipeline<AppendReply>;
  /** The follower has the leader's log on disk up to here. */
  matched: LogIndex;
  /** The first entry of the next append. */
  next: LogIndex;
  /**
   * `aligned`: the logs match before `next`, provided that everything that was sent arrives.
   * Otherwise the next append is sent alone: it is `due`, or `asked` and awaits its reply.
   */
  state: 'aligned' | 'due' | 'asked';
}

export function replication<Command>(options: ReplicationOptions<Command>): Replication {
  const { log } = options;
  const first = logIndex(log.last.index + 1);
  const followers = new Map<NodeId, Progress>(
    options.followers.map((id) => [
      id,
      { pipeline: options.pipelineTo(id), matched: noEntry, next: first, state: 'due' },
    ]),
  );
  const progresses = [...followers.values()];

  /** Sends the follower as many appends as its state and its pipeline allow. */
  const sendNext = (id: NodeId, progress: Progress): void => {
    // The entries it needs are discarded: a snapshot is sent instead of an append, and no append
    // follows until the follower has replied.
    if (progress.state === 'aligned' && progress.next < log.first)
      goBackTo(progress, progress.next);
    while (
      progress.state !== 'asked' &&
      progress.next <= log.last.index &&
      progress.pipeline.hasRoom()
    ) {
      const entries = log.entriesFrom(progress.next, options.batch);
      if (!append(id, progress, entries)) return;
      if (progress.state === 'aligned') progress.next = logIndex(progress.next + entries.length);
      else progress.state = 'asked';
    }
  };
  /** Sends one append, which begins at `progress.next`. False if it was not sent. */
  const append = (
    id: NodeId,
    progress: Progress,
    entries: readonly LogEntry<Command>[],
  ): boolean => {
    const index = logIndex(progress.next - 1);
    const before = { index, generation: log.generationAt(index) };
    const last = index + entries.length;
    return progress.pipeline.send((number) => options.send(id, number, before, entries), {
      receive(reply) {
        update(progress, reply, last);
        sendNext(id, progress);
      },
      overdue: (number) => void options.send(id, number, before, []),
    });
  };
  /** Handles the reply to an append whose last entry was `last`. */
  const update = (progress: Progress, reply: AppendReply, last: number): void => {
    if (reply.kind === 'mismatched') {
      goBackTo(progress, nextAfterMismatch(log, reply.hint));
      // Lower than an earlier acknowledgement only if its disk has lost entries: they no longer
      // count.
      progress.matched = logIndex(Math.min(progress.matched, progress.next - 1));
      return;
    }
    progress.matched = logIndex(Math.max(progress.matched, reply.matched));
    // The follower has less than was sent, as in its reply to the empty append.
    if (reply.matched < last) goBackTo(progress, logIndex(progress.matched + 1));
    else if (progress.state === 'asked') {
      progress.state = 'aligned';
      progress.next = logIndex(progress.matched + 1);
    }
  };
  /** Ignores the appends in flight, and continues from `next` with a single append. */
  const goBackTo = (progress: Progress, next: LogIndex): void => {
    progress.pipeline.cancelAll();
    progress.next = next;
    progress.state = 'due';
  };

  return {
    replicate() {
      for (const [id, progress] of followers) sendNext(id, progress);
    },
    receive: (follower, reply) => followers.get(follower)?.pipeline.receive(reply.number, reply),
    lost(follower) {
      const progress = followers.get(follower);
      if (progress === undefined) return;
      goBackTo(progress, logIndex(progress.matched + 1));
      sendNext(follower, progress);
    },
    durable: () => progresses.map(({ matched }) => matched),
    end() {
      for (const { pipeline } of progresses) pipeline.cancelAll();
    },
  };
}
