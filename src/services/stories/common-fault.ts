/**
 * Finds the kind of fault that sets the failed actions apart from the successful ones. An action is
 * an operation in the user's terms, such as `deposit 17`; here it has failed if it shows the
 * finding's violation. With several nemeses a single action meets many faults, and only a
 * comparison shows which one matters.
 *
 * For each kind of fault that the action met, and each time window, it computes the share of failed
 * actions and the share of other actions that met such a fault. The largest difference wins. For
 * example, if 90 % of the lost deposits were followed by a kill within 250 ms, but only 5 % of the
 * others, the story names that kill.
 *
 * A `FaultHit` is one occurrence of a fault. It has a `connection` if it broke a single connection,
 * and its `whose` is `own` if the lost reply is known to be this action's.
 */
import { compareEffects } from '../../../checkers/actions/effects.ts';
import { actionMarks } from '../../core/model/action-marks.ts';
import { durationText } from '../../core/text/duration.ts';
import { fields } from '../../core/data/fields.ts';
import { eachEntry, marksIn } from '../../core/history/entry-columns.ts';
import { actionsIn, type PerformedAction } from '../../core/history/performed-actions.ts';
import { clientsHost, hostsInName } from '../../core/model/ids.ts';
import { grouped } from '../../core/text/numbers.ts';
import { nsPerMs } from '../../core/time.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import type { RecordedAction } from './action.ts';
import type { PathStory } from './path-story.ts';
import { faultAsSeenBy } from './reply-owners.ts';
import {
  endsProcess,
  isOn,
  requestKindOf,
  overlaps,
  hostsOnPath,
  type FaultHit,
} from './fault-hits.ts';

/** The time windows that are compared: how long after an action's end a fault still counts. */
const windowsNs = [0, 50, 250, 1000, 2500, 5000, 10_000].map((ms) => ms * nsPerMs);
/** Fewer failures, or a smaller difference between the shares, may be chance. */
const failuresMin = 3;
const differenceMin = 0.4;
/**
 * A second fault is named too if its score is at most this far behind the best, because faults that
 * coincide cannot be distinguished.
 */
const runnerUpGapMax = 0.2;
/**
 * Added to the score of a lost reply that the action's own node was waiting for. Replies are lost
 * on many links at once, so the shares alone do not single that link out.
 */
const ownLinkBonus = 0.15;
/** A fault that starts later than this after an action is usually a coincidence. */
const shortLagNsMax = 250 * nsPerMs;
/**
 * Added to the score of a fault that ends a process, if acknowledged work was lost. Such work was
 * usually in the memory of a process that ended.
 */
const processEndBonus = 0.25;
/** At most this many failed actions, and as many others, are compared. */
const sampleMax = 300;

/** A fault that overlapped or followed an action. */
interface Encounter {
  readonly strike: FaultHit;
  /** From the end of the action; 0 while it ran. */
  readonly lagNs: number;
}

/** The shares of failed and of other actions that met a kind of fault within the window. */
interface Comparison extends Encounter {
  readonly windowNs: number;
  readonly failed: number;
  readonly others: number;
  readonly score: number;
}

type TimedAction = Pick<PerformedAction, 'id' | 'key' | 'node' | 'callNs' | 'returnNs'>;

/** Undefined if no kind stands out, or if `action` did not meet it. */
export function commonFault(
  finding: Finding,
  action: RecordedAction,
  faultHits: readonly FaultHit[],
  input: StoryInput,
): PathStory | undefined {
  const operations = actionsIn(eachEntry(input.history));
  const failedIds = new Set(failedIdsOf(finding, action, operations, input));
  const sameKind = operations.filter((each) => each.action === action.invoke.f && each.node);
  const failed = sameKind.filter(({ id }) => failedIds.has(id));
  const others = sameKind.filter(({ id, outcome }) => outcome === 'ok' && !failedIds.has(id));
  if (failed.length < failuresMin || others.length < failuresMin) return undefined;
  const faultsOf = (each: TimedAction) => faultsMet(each, faultHits, input);
  const metByFailed = sample(failed).map(faultsOf);
  const metByOthers = sample(others).map(faultsOf);
  const metByAction = faultsOf({ ...action, callNs: action.fromNs, returnNs: action.toNs });
  const isLost = finding.type === 'acknowledged-but-lost';
  // Scores each kind of fault that this action met in each window, and ranks the clear ones.
  const ranked = [...metByAction]
    .flatMap(([kind, encounter]) =>
      windowsOf(encounter, finding, input).map((windowNs): Comparison => {
        const share = (all: readonly Map<string, Encounter>[]): number =>
          all.filter((each) => (each.get(kind)?.lagNs ?? Infinity) <= windowNs).length / all.length;
        const { strike: faultHit, lagNs } = encounter;
        const failedShare = share(metByFailed);
        const otherShare = share(metByOthers);
        const bonus =
          (faultHit.connection?.from === action.node ? ownLinkBonus : 0) +
          (isLost && endsProcess(faultHit) ? processEndBonus : 0);
        return {
          strike: faultHit,
          lagNs,
          windowNs,
          failed: failedShare,
          others: otherShare,
          score: failedShare - otherShare + bonus,
        };
      }),
    )
    .filter((each) => each.failed - each.others >= differenceMin)
    .toSorted((a, b) => b.score - a.score);
  const [best] = ranked;
  if (best === undefined) return undefined;
  const named = [best, ...ranked.filter((each) => isRunnerUp(each, best)).slice(0, 1)];
  const sentences = named.map((each, index) =>
    sentenceOf(each, index === 0 ? failed.length : undefined),
  );
  const endings = isLost ? otherEndings([...metByAction.values()], named) : [];
  const also = endings.map(({ lagNs, strike: faultHit }) => `${whenOf(lagNs)}: ${faultHit.text}.`);
  // With more than two kinds of faults and no proof, the result may be a coincidence.
  const isInDoubt =
    best.strike.whose !== 'own' && new Set(faultHits.map(({ family }) => family)).size > 2;
  return {
    sentence: [...sentences, ...also, ...(isInDoubt ? [confirmationHint] : [])].join(' '),
    hits: [...named, ...endings].map(({ strike: faultHit }) => faultHit),
  };
}

/** Adds one process end that the comparison missed, because a backlog may be lost much later. */
function otherEndings(encounters: readonly Encounter[], named: readonly Encounter[]): Encounter[] {
  const families = new Set(named.map(({ strike: faultHit }) => faultHit.family));
  return encounters
    .filter(({ strike: faultHit }) => endsProcess(faultHit) && !families.has(faultHit.family))
    .slice(0, 1);
}

/** Failures come in clusters, which meet the same faults, so a high share may be a coincidence. */
const confirmationHint = 'To be sure, run one nemesis at a time.';

/** The windows that are long enough to contain this fault, and in which it can still matter. */
const windowsOf = (
  { strike: faultHit, lagNs }: Encounter,
  finding: Finding,
  input: StoryInput,
): number[] => windowsNs.filter((ns) => ns >= lagNs && ns <= reachNs(faultHit, finding, input));

/**
 * How long after an action a fault may still explain its violation. Violations that need no fault
 * accumulate in calm periods, and every calm period ends with a fault. So a later fault counts only
 * if it can lose or repeat work that was still in progress.
 */
function reachNs(faultHit: FaultHit, { type }: Finding, { topology }: StoryInput): number {
  if (faultHit.whose === 'own') return Infinity;
  const isLost = type === 'acknowledged-but-lost';
  if (!isLost && type !== 'took-effect-twice') return endsProcess(faultHit) ? shortLagNsMax : 0;
  if (faultHit.connection !== undefined) return shortLagNsMax;
  // A role that neither listens nor is a one-off job is a worker, which may work at any later time.
  const hasWorker = topology?.roles.some(({ listens, job }) => !listens && !job) === true;
  return hasWorker || (isLost && endsProcess(faultHit)) ? Infinity : shortLagNsMax;
}

/**
 * Whether `other` deserves a mention besides `best`: a lasting fault of another nemesis, which
 * scores almost as high, or which ends a process as `best` does.
 */
const isRunnerUp = (other: Comparison, best: Comparison): boolean =>
  other.strike.connection === undefined &&
  other.strike.family !== best.strike.family &&
  (best.score - other.score <= runnerUpGapMax ||
    [best, other].every(({ strike: faultHit }) => endsProcess(faultHit)));

/** `count` is the number of failed actions. Only the first sentence states it. */
function sentenceOf(
  { strike: faultHit, lagNs, windowNs, failed, others }: Comparison,
  count?: number,
): string {
  const within = windowNs === 0 ? '' : ` within ${durationText(windowNs)}`;
  const shares =
    count === undefined
      ? ` (${percent(failed)} and ${percent(others)}${within})`
      : `. Of ${grouped(count)} actions with this violation, ${percent(failed)} ${windowNs === 0 ? 'met' : 'met or were followed by'} such a fault${within}; of the others, ${percent(others)}`;
  return `${whenOf(lagNs)}: ${faultHit.text}${shares}.`;
}

const whenOf = (lagNs: number): string =>
  lagNs === 0 ? 'While it ran' : `${durationText(lagNs)} later`;

const percent = (share: number): string => `${Math.round(100 * share)} %`;

/** At most `sampleMax` evenly spaced items. */
const sample = <T>(all: readonly T[]): T[] =>
  all.filter((_, index) => index % Math.ceil(all.length / sampleMax) === 0);

/**
 * The ids of all actions with this violation. A finding lists only a few, so this reads the marks.
 */
function failedIdsOf(
  { type, details }: Finding,
  { invoke, id }: RecordedAction,
  operations: readonly PerformedAction[],
  { history }: StoryInput,
): readonly unknown[] {
  const marks = marksIn(history);
  // An invariant's rejected rows are taken for action ids if their first column has this id.
  if (type === 'invariant-broken') {
    const { markIndex } = fields(details);
    const mark = actionMarks(marks, 'invariant').find(({ index }) => index === markIndex);
    const firstColumn = mark?.failure?.rows?.map(([first]) => first) ?? [];
    return firstColumn.includes(id) ? firstColumn : [];
  }
  // The mark `once` lists the ids of the actions whose effects the system has stored.
  const ids = actionMarks(marks, 'once').findLast((mark) => mark.action === invoke.f)?.ids ?? [];
  const { repeated, missing, refused } = compareEffects(invoke.f, ids, operations);
  const failed = {
    'took-effect-twice': repeated,
    'acknowledged-but-lost': missing,
    'refused-but-took-effect': refused,
  }[type];
  return ids.length === 0 ? [] : (failed ?? []).map((each) => each.id);
}

/** The first fault of each kind (see `kindsOf`), from the action's start to the longest window. */
function faultsMet(
  { id, key, node, callNs, returnNs }: TimedAction,
  faultHits: readonly FaultHit[],
  input: StoryInput,
): Map<string, Encounter> {
  // The path is the action's node and the nodes behind it, such as its database.
  const path = hostsOnPath({ node, copy: undefined }, input);
  const encounters = new Map<string, Encounter>();
  for (const candidate of faultHits) {
    const faultHit =
      overlaps(candidate, callNs, returnNs + windowsNs.at(-1)!) &&
      faultAsSeenBy(candidate, [{ id, key }]);
    if (!faultHit) continue;
    for (const kind of kindsOf(faultHit, path, input))
      if (!encounters.has(kind))
        encounters.set(kind, { strike: faultHit, lagNs: Math.max(0, faultHit.fromNs - returnNs) });
  }
  return encounters;
}

/**
 * The keys under which a fault is counted. The nodes of a role count as one. A lost reply counts
 * both for its kind of request and for its link.
 */
function kindsOf(
  faultHit: FaultHit,
  path: ReadonlySet<string>,
  { topology }: StoryInput,
): string[] {
  const roleOf = (host: string): string =>
    topology?.roles.find(({ nodes }) => nodes.some((node) => node === host))?.name ?? host;
  if (faultHit.connection !== undefined) {
    const { from, to, request = '' } = faultHit.connection;
    if (from === clientsHost || !isOn(faultHit, path)) return [];
    const link = `${faultHit.whose ?? 'any'} ${roleOf(from)} ${roleOf(to)}`;
    // A new connection follows a lost reply, and may lose replies of its handshake. That is a
    // consequence and not a cause, so a handshake counts only for its link.
    const isHandshake = requestKindOf(request) === 'session';
    return [...(isHandshake ? [] : [`${link} ${request.replaceAll(/\d+/g, '')}`]), link];
  }
  // Another instance may have taken the action's work from a queue, so its faults count too.
  return [...(faultHit.touched ?? [])].flatMap((touched) => {
    const hosts = hostsInName(touched);
    const kind = `${faultHit.family} ${hosts.map(roleOf).join(' ')}`;
    return hosts.every((host) => path.has(host)) ? [`own ${kind}`, kind] : [kind];
  });
}
