/**
 * The kind of fault that sets the failed actions apart from those that went well. With several
 * nemeses a single action meets many faults, and only the comparison shows which one matters.
 */
import { compareEffects } from '../../../../checkers/actions/effects.ts';
import { actionMarks } from '../../../core/model/action-marks.ts';
import { durationText } from '../../../core/text/duration.ts';
import { fields } from '../../../core/data/fields.ts';
import { eachEntry, marksIn } from '../../../core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../../core/history/performed-actions.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { grouped } from '../../../core/text/numbers.ts';
import { nsPerMs } from '../../../core/time.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import type { StoryInput } from '../story-input.ts';
import type { Action } from './action.ts';
import type { PathStory } from './path-story.ts';
import { asMetBy } from './reply-owners.ts';
import {
  endsProcess,
  familyOf,
  isOn,
  kindOfWords,
  overlaps,
  pathOf,
  type Strike,
} from './strikes.ts';

/** How long after an action a fault may still reach its work. */
const windowsNs = [0, 50, 250, 1000, 2500, 5000, 10_000].map((ms) => ms * nsPerMs);
/** Fewer failures, or a smaller difference between the shares, may be chance. */
const failuresMin = 3;
const differenceMin = 0.4;
/** Faults that coincide cannot be told apart, so one that explains almost as much is named too. */
const runnerUpGapMax = 0.2;
/** Replies are lost all over at once, so those that the action's node waited for are preferred. */
const ownLinkBonus = 0.15;
/** A fault that starts later than this after an action is usually a coincidence. */
const shortLagNsMax = 250 * nsPerMs;
/** Work that is lost after its reply was most often in a process that ended. */
const processEndBonus = 0.25;
const sampleMax = 300;

interface Met {
  readonly strike: Strike;
  /** From the end of the action; 0 while it ran. */
  readonly lagNs: number;
}

/** The shares of failed and of other actions that met a kind of fault within the window. */
interface Comparison extends Met {
  readonly windowNs: number;
  readonly failed: number;
  readonly others: number;
  readonly score: number;
}

type Timed = Pick<PerformedAction, 'id' | 'key' | 'node' | 'callNs' | 'returnNs'>;

/** Undefined if no kind stands out, or if `action` did not meet it. */
export function commonFault(
  finding: Finding,
  action: Action,
  strikes: readonly Strike[],
  input: StoryInput,
): PathStory | undefined {
  const operations = actionsIn(eachEntry(input.history));
  const failedIds = new Set(failedIdsOf(finding, action, operations, input));
  const alike = operations.filter((each) => each.action === action.invoke.f && each.node);
  const failed = alike.filter(({ id }) => failedIds.has(id));
  const others = alike.filter(({ id, outcome }) => outcome === 'ok' && !failedIds.has(id));
  if (failed.length < failuresMin || others.length < failuresMin) return undefined;
  const metBy = (each: Timed) => faultsMet(each, strikes, input);
  const ofFailed = sample(failed).map(metBy);
  const ofOthers = sample(others).map(metBy);
  const own = metBy({ ...action, callNs: action.fromNs, returnNs: action.toNs });
  const isLost = finding.type === 'acknowledged-but-lost';
  const ranked = [...own]
    .flatMap(([kind, met]) =>
      windowsOf(met, finding, input).map((windowNs): Comparison => {
        const share = (all: readonly Map<string, Met>[]): number =>
          all.filter((each) => (each.get(kind)?.lagNs ?? Infinity) <= windowNs).length / all.length;
        const { strike, lagNs } = met;
        const some = share(ofFailed);
        const rest = share(ofOthers);
        const bonus =
          (strike.connection?.from === action.node ? ownLinkBonus : 0) +
          (isLost && endsProcess(strike) ? processEndBonus : 0);
        return { strike, lagNs, windowNs, failed: some, others: rest, score: some - rest + bonus };
      }),
    )
    .filter((each) => each.failed - each.others >= differenceMin)
    .toSorted((a, b) => b.score - a.score);
  const [best] = ranked;
  if (best === undefined) return undefined;
  const named = [best, ...ranked.filter((each) => isRunnerUp(each, best)).slice(0, 1)];
  const sentences = named.map((each, at) => sentenceOf(each, at === 0 ? failed.length : undefined));
  const endings = isLost ? otherEndings([...own.values()], named) : [];
  const also = endings.map(({ lagNs, strike }) => `${whenOf(lagNs)}: ${strike.text}.`);
  const isInDoubt = best.strike.whose !== 'own' && new Set(strikes.map(familyOf)).size > 2;
  return {
    sentence: [...sentences, ...also, ...(isInDoubt ? [doubt] : [])].join(' '),
    strikes: [...named, ...endings].map(({ strike }) => strike),
  };
}

/** A backlog may be lost so much later that the comparison does not set its failures apart. */
function otherEndings(met: readonly Met[], named: readonly Met[]): Met[] {
  const families = new Set(named.map(({ strike }) => familyOf(strike)));
  return met
    .filter(({ strike }) => endsProcess(strike) && !families.has(familyOf(strike)))
    .slice(0, 1);
}

/** Failures come in clusters, which meet the same faults, so a high share may be a coincidence. */
const doubt = 'To be sure, run one nemesis at a time.';

const windowsOf = ({ strike, lagNs }: Met, finding: Finding, input: StoryInput): number[] =>
  windowsNs.filter((ns) => ns >= lagNs && ns <= reachNs(strike, finding, input));

/**
 * How long after an action a fault may explain its violation. Violations that need no fault gather
 * in calm periods, and a fault ends each of those. So a later one counts only if it can lose or
 * repeat work that was still under way.
 */
function reachNs(strike: Strike, { type }: Finding, { topology }: StoryInput): number {
  if (strike.whose === 'own') return Infinity;
  const isLost = type === 'acknowledged-but-lost';
  if (!isLost && type !== 'took-effect-twice') return endsProcess(strike) ? shortLagNsMax : 0;
  if (strike.connection !== undefined) return shortLagNsMax;
  const hasWorker = topology?.roles.some(({ listens, job }) => !listens && !job) === true;
  return hasWorker || (isLost && endsProcess(strike)) ? Infinity : shortLagNsMax;
}

const isRunnerUp = (other: Comparison, best: Comparison): boolean =>
  other.strike.connection === undefined &&
  familyOf(other.strike) !== familyOf(best.strike) &&
  (best.score - other.score <= runnerUpGapMax ||
    [best, other].every(({ strike }) => endsProcess(strike)));

/** `count` is the number of failed actions, which is given once. */
function sentenceOf(
  { strike, lagNs, windowNs, failed, others }: Comparison,
  count?: number,
): string {
  const within = windowNs === 0 ? '' : ` within ${durationText(windowNs)}`;
  const shares =
    count === undefined
      ? ` (${percent(failed)} and ${percent(others)}${within})`
      : `. Of ${grouped(count)} actions with this violation, ${percent(failed)} ${windowNs === 0 ? 'met' : 'met or were followed by'} such a fault${within}; of the others, ${percent(others)}`;
  return `${whenOf(lagNs)}: ${strike.text}${shares}.`;
}

const whenOf = (lagNs: number): string =>
  lagNs === 0 ? 'While it ran' : `${durationText(lagNs)} later`;

const percent = (share: number): string => `${Math.round(100 * share)} %`;

const sample = <T>(all: readonly T[]): T[] =>
  all.filter((_, at) => at % Math.ceil(all.length / sampleMax) === 0);

/** Findings are cut to a few, so the marks are read again. */
function failedIdsOf(
  { type, details }: Finding,
  { invoke, id }: Action,
  operations: readonly PerformedAction[],
  { history }: StoryInput,
): readonly unknown[] {
  const marks = marksIn(history);
  if (type === 'invariant-broken') {
    const { markIndex } = fields(details);
    const mark = actionMarks(marks, 'invariant').find(({ index }) => index === markIndex);
    const leading = mark?.failure?.rows?.map(([first]) => first) ?? [];
    return leading.includes(id) ? leading : [];
  }
  const ids = actionMarks(marks, 'once').findLast((mark) => mark.action === invoke.f)?.ids ?? [];
  const { repeated, missing, refused } = compareEffects(invoke.f, ids, operations);
  const failed = {
    'took-effect-twice': repeated,
    'acknowledged-but-lost': missing,
    'refused-but-took-effect': refused,
  }[type];
  return ids.length === 0 ? [] : (failed ?? []).map((each) => each.id);
}

/** The first fault of each kind, from the action's start on. */
function faultsMet(
  { id, key, node, callNs, returnNs }: Timed,
  strikes: readonly Strike[],
  input: StoryInput,
): Map<string, Met> {
  const path = pathOf({ node, copy: undefined }, input);
  const met = new Map<string, Met>();
  for (const any of strikes) {
    const strike =
      overlaps(any, callNs, returnNs + windowsNs.at(-1)!) && asMetBy(any, [{ id, key }]);
    if (!strike) continue;
    for (const kind of kindsOf(strike, path, input))
      if (!met.has(kind)) met.set(kind, { strike, lagNs: Math.max(0, strike.fromNs - returnNs) });
  }
  return met;
}

/** Instances of a role count as one. A lost reply is of its request's kind, and of its link's. */
function kindsOf(strike: Strike, path: ReadonlySet<string>, { topology }: StoryInput): string[] {
  const roleOf = (host: string): string =>
    topology?.roles.find(({ nodes }) => nodes.some((node) => node === host))?.name ?? host;
  if (strike.connection !== undefined) {
    const { from, to, request = '' } = strike.connection;
    if (from === clientsHost || !isOn(strike, path)) return [];
    const link = `${strike.whose ?? 'any'} ${roleOf(from)} ${roleOf(to)}`;
    // A new connection follows a lost reply, and loses some replies of its handshake.
    const isHandshake = kindOfWords(request) === 'session';
    return [...(isHandshake ? [] : [`${link} ${request.replaceAll(/\d+/g, '')}`]), link];
  }
  // Another instance may have taken the action's work from a queue, so its faults count too.
  return [...(strike.touched ?? [])].flatMap((touched) => {
    const hosts = touched.split('→');
    const kind = `${familyOf(strike)} ${hosts.map(roleOf).join(' ')}`;
    return hosts.every((host) => path.has(host)) ? [`own ${kind}`, kind] : [kind];
  });
}
