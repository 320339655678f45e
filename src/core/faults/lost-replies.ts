/** The replies that the `lost-reply` nemesis dropped, as the history records them. */
import { fields } from '../data/fields.ts';
import { type Entry, nemesisProcess } from '../history/entry.ts';

export interface LostReply {
  /** When the reply was dropped, by the cluster's clock: subtract the history's `originNs`. */
  readonly atNs: number;
  /** The sender of the request: a node, or `clients`. */
  readonly from: string;
  /** The node that replied. */
  readonly to: string;
  /** What happened to the connection. */
  readonly mode: 'reset' | 'close' | 'hang';
  /** The request in a few words, such as `COMMIT` or `POST /charges`, if it could be read. */
  readonly request?: string;
}

/** The evidence of each `stop` lists the replies that its fault dropped, up to a limit. */
export function lostRepliesIn(entries: Iterable<Entry>): LostReply[] {
  const process = nemesisProcess('lost-reply');
  return [...entries]
    .filter((entry) => entry.process === process && entry.type !== 'invoke')
    .flatMap(({ value }) => {
      const { lostReplies } = { ...fields(value), ...fields(fields(value)['evidence']) };
      return Array.isArray(lostReplies) ? lostReplies.filter(isLostReply) : [];
    });
}

/** A history is untrusted data, so the value may have any shape. */
function isLostReply(value: unknown): value is LostReply {
  const { atNs, from, to, mode, request = '' } = fields(value);
  const areNames = [from, to, request].every((each) => typeof each === 'string');
  return (
    typeof atNs === 'number' &&
    areNames &&
    (mode === 'reset' || mode === 'close' || mode === 'hang')
  );
}
