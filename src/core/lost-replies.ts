/** The replies that the `lost-reply` nemesis dropped, as the history records them. */
import { type Entry, nemesisProcess } from './history/entry.ts';

export interface LostReply {
  /** When the reply was dropped, by the cluster's clock: subtract the history's `originNs`. */
  readonly atNs: number;
  /** Who sent the request: a node, or `clients`. */
  readonly from: string;
  /** The node that answered it. */
  readonly to: string;
  /** What became of the connection. */
  readonly mode: 'reset' | 'hang';
  /** The request in a few words, such as `COMMIT` or `POST /charges`, if it could be read. */
  readonly request?: string;
}

/** The completion of each `stop` lists the replies that its fault dropped. */
export function lostRepliesIn(entries: Iterable<Entry>): LostReply[] {
  const process = nemesisProcess('lost-reply');
  return [...entries]
    .filter((entry) => entry.process === process && entry.type !== 'invoke')
    .flatMap(({ value }) => (value as { lostReplies?: LostReply[] } | null)?.lostReplies ?? []);
}
