/**
 * The leader's side of replication: what each follower has, and what to send it next.
 *
 * While a follower's log is known to match the leader's up to the next entry to send, appends are
 * sent without waiting for answers, as many as the pipeline allows. Entries that arrive while it is
 * full are sent with the next append, so batches grow with the load. When a follower lacks the
 * entry before an append, all later appends are useless too:
 *   appends of 4, 5 and 6 are in flight; the follower has only 2, and answers each with a mismatch;
 *   going back once for each would send the same entries three times.
 * So only the first of these answers counts, and the next append is sent alone until it is
 * answered.
 *
 * The channel delivers appends, but a busy follower may drop one. If an append is not answered for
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

export type AppendAnswer = Appended | Mismatched;

export interface ReplicationOptions<Command> {
  readonly log: WriteAheadLog<Command>;
  readonly followers: readonly NodeId[];
  readonly pipelineTo: (follower: NodeId) => RequestPipeline<AppendAnswer>;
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
  /** Receives a follower's answer to an append. */
  receive(follower: NodeId, answer: AppendAnswer): void;
  /** Called when appends to this follower may have been lost. */
  lost(follower: NodeId): void;
  /** The last entry that each follower is known to have on disk. */
  durable(): readonly LogIndex[];
  /** Stops sending. */
  end(): void;
}

interface Progress {
  readonly pipeline: RequestPipeline<AppendAnswer>;
  /** The follower has the leader's log on disk up to here. */
  matched: LogIndex;
  next: LogIndex;
  /**
   * `aligned`: the logs match before `next`, provided that everything that was sent arrives.
   * Otherwise the next append is sent alone: it is `due`, or `asked` and not answered yet.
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
  const all = [...followers.values()];

  const sendNext = (id: NodeId, to: Progress): void => {
    // The entries it needs are discarded: a snapshot is sent in place of an append, and no append
    // follows until it is answered.
    if (to.state === 'aligned' && to.next < log.first) goBackTo(to, to.next);
    while (to.state !== 'asked' && to.next <= log.last.index && to.pipeline.hasRoom()) {
      const entries = log.entriesFrom(to.next, options.batch);
      if (!append(id, to, entries)) return;
      if (to.state === 'aligned') to.next = logIndex(to.next + entries.length);
      else to.state = 'asked';
    }
  };
  const append = (id: NodeId, to: Progress, entries: readonly LogEntry<Command>[]): boolean => {
    const index = logIndex(to.next - 1);
    const before = { index, generation: log.generationAt(index) };
    const last = index + entries.length;
    return to.pipeline.send((number) => options.send(id, number, before, entries), {
      receive(answer) {
        update(to, answer, last);
        sendNext(id, to);
      },
      overdue: (number) => void options.send(id, number, before, []),
    });
  };
  /** Handles the answer to an append whose last entry was `last`. */
  const update = (to: Progress, answer: AppendAnswer, last: number): void => {
    if (answer.kind === 'mismatched') {
      goBackTo(to, nextAfterMismatch(log, answer.hint));
      // Lower than an earlier acknowledgement only if its disk has lost entries: they no longer
      // count.
      to.matched = logIndex(Math.min(to.matched, to.next - 1));
      return;
    }
    to.matched = logIndex(Math.max(to.matched, answer.matched));
    if (answer.matched < last) goBackTo(to, logIndex(to.matched + 1));
    else if (to.state === 'asked') {
      to.state = 'aligned';
      to.next = logIndex(to.matched + 1);
    }
  };
  const goBackTo = (to: Progress, next: LogIndex): void => {
    to.pipeline.cancelAll();
    to.next = next;
    to.state = 'due';
  };

  return {
    replicate() {
      for (const [id, to] of followers) sendNext(id, to);
    },
    receive: (follower, answer) => followers.get(follower)?.pipeline.receive(answer.number, answer),
    lost(follower) {
      const to = followers.get(follower);
      if (to === undefined) return;
      goBackTo(to, logIndex(to.matched + 1));
      sendNext(follower, to);
    },
    durable: () => all.map(({ matched }) => matched),
    end() {
      for (const { pipeline } of all) pipeline.cancelAll();
    },
  };
}
