/**
 * Words the headline of a linearizability violation like a bug title.
 *
 * A value is called stale only if the counterexample proves it: all others had returned before the
 * last operation began, none of them could have written the value again, and one of them wrote or
 * saw another value after it.
 *
 * The blocked operation is the one whose result no order explains. An operation's effect is the
 * value that it `needs` to find and the one that it `leaves`. A `supporting` operation is in the
 * counterexample only as context: its result is not part of the contradiction.
 */
import { staleReadTitle, unclassified } from '../../src/core/findings/finding-title.ts';
import { asSentence, firstHeadline, isHeadline } from '../../src/core/text/sentences.ts';
import type { CounterexampleOperation } from '../../src/core/findings/counterexample.ts';
import type { Key } from '../../src/core/history/entry.ts';
import { hasTime } from '../../src/core/history/operation.ts';
import { nsPerMs, nsPerSecond } from '../../src/core/time.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { counted } from '../claims/shown.ts';
import type { Effect, Model } from './model.ts';
import type { Problem } from './problem.ts';

type Headline = Pick<Finding, 'title' | 'summary' | 'story'>;

/** `operations` are those of the counterexample, the blocked one first. */
export function violationHeadline(
  problem: Problem,
  key: Key | undefined,
  operations: readonly CounterexampleOperation[],
): Headline {
  const { model } = problem;
  const [blocked, ...others] = operations.map((operation) => withEffect(problem, operation)) as [
    Explained,
    ...Explained[],
  ];
  const { effect, isRead, process } = blocked;
  // Only a read or a compare-and-set gets a title of its own; acquiring a mutex is not a lost
  // update. The models with compare-and-set are those that define `refusal`.
  const isOfRegister = isRead || model.refusal !== undefined;
  if (effect === undefined || !('needs' in effect) || !isOfRegister)
    return contradiction(key, blocked, others);
  const ofKey = key === undefined ? '' : ` of key ${key}`;
  const found = `client ${process} ${isRead ? 'read' : 'replaced'} ${model.describeState(effect.needs)}`;
  if (others.length === 0) {
    const title = isRead ? 'impossible read' : 'impossible update';
    return { title, summary: `${title}${ofKey}: ${found}, which no write before it explains` };
  }
  const newer = newerValue(effect.needs, blocked, others);
  if (newer === undefined)
    return repeatedWrite(model, key, blocked, others) ?? contradiction(key, blocked, others);
  const after = `${hasTime(blocked) ? durationOf(blocked.callNs - newer.returnNs!) : ''}after`;
  const state = model.describeState(stateAfter(newer));
  const title = isRead ? staleReadTitle : 'lost update';
  return { title, summary: `${title}${ofKey}: ${found}, ${after} ${state} had replaced it` };
}

interface Explained extends CounterexampleOperation {
  readonly effect: Effect<unknown> | undefined;
  readonly isRead: boolean;
}

function withEffect(
  { model, operations, calls }: Problem,
  operation: CounterexampleOperation,
): Explained {
  const number = operations.findIndex(({ invokeIndex }) => invokeIndex === operation.invokeIndex);
  return {
    ...operation,
    effect: model.effect?.(calls[number]),
    isRead: model.readOnly?.(calls[number]) === true,
  };
}

/** The first operation that shows that another value had replaced the one that `blocked` found. */
function newerValue(
  found: unknown,
  blocked: Explained,
  others: readonly Explained[],
): Explained | undefined {
  const needed = others.filter(({ supporting }) => supporting === undefined);
  const hasReturned = ({ returnNs }: Explained) =>
    returnNs !== undefined && returnNs < blocked.callNs;
  const mayWriteFound = ({ effect }: Explained) =>
    effect === undefined || ('leaves' in effect && effect.leaves === found);
  if (!needed.every(hasReturned) || others.some((each) => each.supporting && mayWriteFound(each)))
    return undefined;
  // The latest return of a write of the found value. The replacement must be called after it.
  const writtenNs = Math.max(-1, ...needed.filter(mayWriteFound).map(({ returnNs }) => returnNs!));
  return needed
    .filter((each) => each.callNs > writtenNs && ![undefined, found].includes(stateAfter(each)))
    .toSorted((a, b) => a.returnNs! - b.returnNs!)[0];
}

/**
 * The headline for a value that was seen, replaced and seen again, one after the other, while the
 * only write of it in the counterexample was open. A stale read looks the same from outside. It has
 * the title of any contradiction, by which `--known` files list it.
 */
function repeatedWrite(
  model: Model,
  key: Key | undefined,
  blocked: Explained,
  others: readonly Explained[],
): Headline | undefined {
  const value = blocked.effect!.needs;
  const precedes = (a: Explained, b: Explained): boolean => (a.returnNs ?? Infinity) < b.callNs;
  const [write, ...otherWrites] = others.filter(({ effect }) => effect?.leaves === value);
  if (write === undefined || otherWrites.length > 0 || precedes(write, blocked)) return undefined;
  const earlier = others.filter((each) => !each.supporting && precedes(each, blocked));
  const sightings = earlier.filter(({ effect }) => effect?.needs === value);
  const replacement = earlier.find(
    (each) =>
      ![undefined, value].includes(stateAfter(each)) &&
      sightings.some((sighting) => sighting === each || precedes(sighting, each)),
  );
  if (replacement === undefined) return undefined;
  const what = `a write took effect twice, or ${blocked.isRead ? 'a read was stale' : 'an update was lost'}`;
  const newer = model.describeState(stateAfter(replacement));
  const evidence = contradiction(undefined, blocked, others);
  return {
    title: unclassified,
    summary: `${onKey(key)}${what}: ${model.describeState(value)} came back after ${newer} had replaced it`,
    story: [asSentence(evidence.summary), ...(evidence.story ?? [])],
  };
}

/**
 * The value after the operation; undefined if it is unknown, as after a refused compare-and-set.
 */
const stateAfter = ({ effect }: Explained): unknown =>
  effect && 'leaves' in effect ? effect.leaves : effect?.needs;

/** `0.46 s ` or `2.1 ms `; empty below a microsecond. */
function durationOf(ns: number): string {
  if (ns < nsPerMs / 1000) return '';
  const [unit, name] = ns < nsPerSecond / 10 ? [nsPerMs, 'ms'] : [nsPerSecond, 's'];
  return `${Number((ns / unit).toPrecision(2))} ${name} `;
}

/** `key 3: read → 4 by client 7 (operation 812) contradicts write 5 by client 1 (operation 790)` */
function contradiction(
  key: Key | undefined,
  blocked: Explained,
  others: readonly Explained[],
): Headline {
  const needed = others.filter(({ supporting }) => supporting === undefined);
  if (needed.length === 0)
    return {
      title: unclassified,
      summary: `${onKey(key)}no operation that had started explains ${describeClientCall(blocked)}`,
    };
  const listed = needed.slice(0, listedMax).map(describeClientCall);
  if (needed.length > listedMax) listed.push(`${needed.length - listedMax} more`);
  const claim = `${onKey(key)}${describeClientCall(blocked)} contradicts`;
  const summary = `${claim} ${listed.join(', ')}`;
  if (isHeadline(summary)) return { title: unclassified, summary };
  const othersCount = counted(needed.length, 'other operation');
  return {
    title: unclassified,
    summary: firstHeadline(
      `${claim} ${othersCount}`,
      `${onKey(key)}operation ${blocked.invokeIndex} by client ${blocked.process} contradicts ${othersCount}`,
    ),
    story: [`No order explains it together with ${listed.join(', ')}.`],
  };
}

/** `key 3: `, or empty for a history of one object. */
export const onKey = (key: Key | undefined): string => (key === undefined ? '' : `key ${key}: `);

/** `read → 4 by client 7 (operation 812)` */
export const describeClientCall = ({
  description,
  process,
  invokeIndex,
}: CounterexampleOperation): string =>
  `${description} by client ${process} (operation ${invokeIndex})`;

const listedMax = 4;
