/**
 * The rule that an action ends with all of its usual effects, or with none. An effect is incomplete
 * if it is missing, or if its row stays in a state that other rows only pass through.
 *
 * The flaw is certain only if nothing that dsp has seen could still finish the action, and nothing
 * shows that the service gave it up on purpose.
 */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { replyIn } from '../../src/core/history/request-line.ts';
import type { Flaw } from './flaw.ts';
import { countIn, type KnownLocation, mostIn } from './ledger.ts';
import { isAcknowledged, type UsualAction, type UsualEffect, writingRequests } from './usual.ts';
import { briefList, effectAt, effectPhrase } from './words.ts';
import { type EffectCaveat, harmless, inDoubt } from '../intent/caveats.ts';
import type { MissingEffect } from '../intent/damage.ts';
import { gradeShortfall } from '../intent/grades.ts';
import type { Intents } from '../intent/intents.ts';

export interface HalfDoneContext {
  readonly usual: UsualAction;
  readonly intents: Intents;
  /** The locations in which this action has no usual effect. */
  readonly otherLocations: readonly KnownLocation[];
  /** Where a job for the action may still wait. */
  readonly waitingAt: (id: number) => string | undefined;
  /** Whether equal requests before and after this action's were completed. */
  readonly hasCompleteTwins: (id: number) => boolean;
  /** Whether clients send the action again if its outcome is unknown. */
  readonly isIdempotent: boolean;
  /** Whether the id is also a key, so that a row with this number may not be the action's. */
  readonly isAmbiguous: (id: number) => boolean;
}

/** A column whose value is not the usual one. */
interface Deviation {
  /** `orders.status`. */
  readonly name: string;
  readonly value: string;
  readonly usual: string;
  readonly isPassing: boolean;
  readonly isSought: boolean;
  /** Whether rows of the calm step changed their state only later, too. */
  readonly isLate: boolean;
  readonly isStamp: boolean;
}

/** A missing entry, or a column that has not reached its usual value. */
interface Lack extends MissingEffect {
  readonly entry?: UsualEffect;
  readonly deviation?: Deviation;
}

/** What an action has of its usual effects. */
interface Progress {
  readonly isPromised: boolean;
  readonly present: readonly UsualEffect[];
  readonly missing: readonly UsualEffect[];
  readonly deviations: readonly Deviation[];
}

export function halfDone(action: PerformedAction, context: HalfDoneContext): Flaw | undefined {
  const { id, outcome } = action;
  const { usual, intents } = context;
  if (outcome === 'fail') return undefined;
  const missing = usual.effects.filter((effect) => isMissing(effect, id));
  const present = usual.effects.filter(({ location }) => countIn(location, id) > 0);
  const deviations = present.flatMap((effect) => deviationsOf(effect, id));
  const stuck = deviations.find(({ isPassing }) => isPassing);
  if (missing.length === 0 && stuck === undefined) return undefined;
  const isPromised = isAcknowledged(action, usual);
  const mayBeUntouched = present.length === 0 || !usual.isOneRequest || context.isAmbiguous(id);
  if (!isPromised && mayBeUntouched) return undefined;
  // A service that records the failure of a request that failed has done nothing wrong.
  if (!isPromised && deviations.some(isFinalMark)) return undefined;
  const required = present.filter(({ location }) => !intents.is(effectAt(location), 'optional'));
  const progressWith = (lacks: readonly Lack[]): Progress => ({
    isPromised,
    present: required,
    missing: lacks.flatMap(({ entry }) => entry ?? []),
    deviations: deviations.filter(({ name }) => !intents.is({ kind: 'column', name }, 'optional')),
  });
  const graded = gradeShortfall(
    {
      isAcknowledged: isPromised,
      missing: lacksOf(missing, deviations),
      left: present.map(({ location }) =>
        Object.assign(effectAt(location), { receipt: location.effects.get(id)!.receipt }),
      ),
      isDeferred: writingRequests(action).some((line) => replyIn(line) === '202'),
      isResent: context.isIdempotent,
      uncertainty(lacks) {
        const progress = progressWith(lacks);
        const reason =
          mayStillFinish(id, progress, context) ?? mayBeIntended(id, progress, context);
        return reason === undefined ? undefined : harmless(reason);
      },
      fallback: (lacks) => (isPromised ? recordedRejectionOf(id, progressWith(lacks)) : undefined),
    },
    intents,
  );
  if (graded === undefined) return undefined;
  const lacks: readonly Lack[] = graded.damage.missing!;
  const shownState = lacks.find(({ deviation }) => deviation)?.deviation;
  return {
    ...graded,
    type: present.length === 0 ? 'acknowledged-but-lost' : 'half-done',
    actions: [action],
    text: describe(id, { ...progressWith(lacks), present }, shownState),
    // Optional effects count here, so that a declaration changes no title in a `--known` file.
    subject: missing.length > 0 ? missing[0]!.location.label : stuck!.name,
    mayHeal: true,
  };
}

function lacksOf(missing: readonly UsualEffect[], deviations: readonly Deviation[]): Lack[] {
  const ofColumn = (deviation: Deviation): Lack => ({
    kind: 'column',
    name: deviation.name,
    unfinished: deviation.value.startsWith("'") ? 'word' : 'other',
    isStamp: deviation.isStamp,
    deviation,
  });
  return [
    ...Array.from(missing, (entry) => ({ ...effectAt(entry.location), entry })),
    ...deviations.filter(({ isPassing }) => isPassing).map(ofColumn),
  ];
}

/** If every action has two entries, as both sides of a transfer, one is too few. */
const isMissing = ({ location, count, isUniform }: UsualEffect, id: number): boolean =>
  mostIn(location, id) < (isUniform ? count : 1) && !location.traits.isPartial;

function deviationsOf({ location, state: usualState }: UsualEffect, id: number): Deviation[] {
  const { state = {}, passing = [], sought = [] } = location.effects.get(id)!;
  const deviations: Deviation[] = [];
  for (const column in usualState) {
    const value = state[column];
    if (value === undefined || value === usualState[column]) continue;
    deviations.push({
      name: `${location.label}.${column}`,
      value,
      usual: usualState[column]!,
      isPassing: passing.includes(column),
      isSought: sought.includes(column),
      isLate: location.isLate,
      isStamp: location.traits.stamps?.includes(column) === true,
    });
  }
  return deviations;
}

/** A word such as `'failed'`, which no row has without a fault. */
const isFinalMark = ({ value, isPassing }: Deviation): boolean =>
  !isPassing && value.startsWith("'");

function mayStillFinish(
  id: number,
  { deviations }: Progress,
  { otherLocations, waitingAt }: HalfDoneContext,
): string | undefined {
  const sought = deviations.find(({ isSought }) => isSought);
  if (sought) return `a poll of ${sought.name} may still find it`;
  if (deviations.some(({ isLate }) => isLate)) return 'such rows change late even without a fault';
  const other = otherLocations.find(
    (location) => !location.isTransient && countIn(location, id) > 0,
  );
  if (other) return `it also has ${effectPhrase(other, 1)}, which may finish or undo it`;
  const where = waitingAt(id);
  return where && `its job may still wait in ${where}`;
}

function mayBeIntended(
  id: number,
  { isPromised, present, missing, deviations }: Progress,
  { intents, hasCompleteTwins }: HalfDoneContext,
): string | undefined {
  const mark = deviations.find(isFinalMark);
  if (mark) return `the service has set ${mark.name} to ${mark.value}`;
  const surplus = present.find(
    ({ location, count }) =>
      countIn(location, id) > count && !intents.is(effectAt(location), 'at-least-once'),
  );
  if (surplus) return `another entry of ${surplus.location.label} may undo the first`;
  // An effect that some calm actions lack may depend on their input, or be replaced by later ones.
  const caveatOf = ({ caveat, isUniversal, location }: UsualEffect): string | undefined => {
    const isUnexplained =
      location.kind === 'row' && !location.traits.isUpdated && hasCompleteTwins(id);
    return caveat ?? (isUniversal || isUnexplained ? undefined : 'some lack it without a fault');
  };
  if (missing.length > 0 && missing.every(caveatOf)) return caveatOf(missing[0]!);
  const certain = present.filter(
    ({ location }) => !location.traits.isGuess && !location.traits.isOptional,
  );
  const hasCertainRow = certain.some(({ location }) => location.kind !== 'call');
  return isPromised || hasCertainRow || certain.length === present.length
    ? undefined
    : 'what it has left may be temporary, or belong to another action';
}

/** A row that differs after a failed call, as by an empty `sent_at`, may be for a rare job. */
function recordedRejectionOf(
  id: number,
  { missing, deviations }: Progress,
): EffectCaveat | undefined {
  const isRejected = ({ location }: UsualEffect): boolean =>
    (location.effects.get(id)?.failed ?? 0) > 0;
  return deviations.length > 0 && missing.length > 0 && missing.every(isRejected)
    ? inDoubt(`${deviations[0]!.name} may record the failed call, but dsp saw no job look for it`)
    : undefined;
}

function describe(id: number, { present, missing }: Progress, stuck?: Deviation): string {
  const lackText = ({ location, count }: UsualEffect): string =>
    countIn(location, id) === 0
      ? effectPhrase(location, 0)
      : `not ${effectPhrase(location, count)}`;
  const lacks = briefList(missing.map(lackText));
  if (present.length === 0) return `was acknowledged, but has ${lacks}`;
  if (stuck === undefined) {
    const has = present.map(({ location }) => effectPhrase(location, countIn(location, id)));
    return `has ${briefList(has)}, but ${lacks}`;
  }
  const state = `is left with ${stuck.name} = ${stuck.value} instead of ${stuck.usual}`;
  return missing.length === 0 ? state : `${state}, and has ${lacks}`;
}
