/**
 * Adds the simulator's background faults (random connection resets and slow messages, which no
 * nemesis caused) to the story of a finding.
 */
import { offsetText } from '../../core/text/duration.ts';
import type { Entry, Key } from '../../core/history/entry.ts';
import { clientsHost } from '../../core/model/ids.ts';
import { grouped } from '../../core/text/numbers.ts';
import type { BackgroundFaults, InjectedReset } from '../../core/model/simulated-record.ts';
import { accessOf } from '../../wire/access.ts';
import type { FaultSentence } from './fault-story.ts';

/** The period of a finding, and the operations that show it. */
interface Span {
  readonly fromNs: number;
  readonly toNs: number;
  readonly calls?: readonly { readonly invoke: Entry }[];
}

/**
 * Merges them with the sentences about the faults of nemeses. The result is a single entry, because
 * the terminal shows only the last entry about faults.
 */
export function withInjected(
  nemesisSentences: readonly FaultSentence[],
  span: Span,
  injected: BackgroundFaults | undefined,
): readonly string[] {
  const simulatorSentences =
    injected === undefined ? [] : [...resetStory(injected, span), ...delayStory(injected)];
  const worded = (fault: string): string[] =>
    nemesisSentences.map((each) => (typeof each === 'string' ? each : each.denial(fault)));
  if (simulatorSentences.length === 0) return worded('fault');
  // "No fault" would be wrong beside the simulator's faults. If they are the only ones, they come
  // first.
  const qualified = worded('fault of a nemesis');
  const hadNoNemesisFault = nemesisSentences.some((each) => typeof each !== 'string');
  return [
    (hadNoNemesisFault
      ? [...simulatorSentences, ...qualified]
      : [...qualified, ...simulatorSentences]
    ).join(' '),
  ];
}

/**
 * Names the most relevant reset during the finding. The damage of a reset may be seen much later,
 * so an earlier one is named too, if it is more relevant.
 */
function resetStory({ resets }: BackgroundFaults, { fromNs, toNs, calls }: Span): string[] {
  const before = resets.filter(({ atNs }) => atNs < fromNs);
  const during = resets.filter(({ atNs }) => fromNs <= atNs && atNs <= toNs);
  const key = calls?.[0]?.invoke.key;
  // A reset is relevant if it lost the reply to a write, most of all one on the finding's key. One
  // between nodes ranks higher, because a client knows that its request may have taken effect.
  const weight = (reset: InjectedReset): number =>
    hasLostWrite(reset)
      ? 1 + Number(reset.from !== clientsHost) + 2 * Number(mentionsKey(reset, key))
      : 0;
  const best = (candidates: readonly InjectedReset[]) =>
    candidates.toSorted((a, b) => weight(a) - weight(b)).at(-1);
  const earlier = best(before);
  const concurrent = best(during);
  const among = during.length === 1 ? '' : `${grouped(during.length)} connections, among them `;
  return [
    ...(earlier === undefined || (concurrent !== undefined && weight(concurrent) >= weight(earlier))
      ? []
      : [`The simulator had reset ${resetText(earlier)}, ${offsetText(earlier.atNs, fromNs)}.`]),
    ...(concurrent === undefined
      ? []
      : [`Meanwhile the simulator reset ${among}${resetText(concurrent)}.`]),
  ];
}

const mentionsKey = ({ unanswered = '' }: InjectedReset, key: Key | undefined): boolean =>
  key !== undefined && unanswered.split(/[^\w-]+/).includes(String(key));

const hasLostWrite = ({ unanswered }: InjectedReset): boolean =>
  unanswered !== undefined &&
  ['write', 'commit', 'other'].includes(accessOf(undefined, unanswered).kind);

export const resetText = ({ from, to, unanswered }: InjectedReset): string =>
  `a connection ${from} → ${to}${unanswered === undefined ? '' : `, which lost the reply to ${unanswered}`}`;

export const delayStory = ({ slowShare }: BackgroundFaults): string[] =>
  slowShare === 0
    ? []
    : [
        `Throughout, the simulator made ${Number((100 * slowShare).toPrecision(2))} % of all messages up to ten times slower.`,
      ];
