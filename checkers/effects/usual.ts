/** Learns what a successful action does, from the actions of a sweep's calm step. */
import { fields } from '../../src/core/data/fields.ts';
import { largestGroup } from '../../src/core/data/largest-group.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import { hasMethod, isDuplicateLine, replyIn } from '../../src/core/history/request-line.ts';
import { countIn, type KnownLocation } from './ledger.ts';

export interface UsualEffect {
  readonly location: KnownLocation;
  /** The most frequent count. */
  readonly count: number;
  /** Whether every calm action has it. */
  readonly isUniversal: boolean;
  /** Whether all that have it have that count. */
  readonly isUniform: boolean;
  /** Why a successful action may rightly lack it, if there is such a reason. */
  readonly caveat: string | undefined;
  /** The columns that have the same value for every calm action. */
  readonly state: Readonly<Record<string, string>>;
}

export interface UsualAction {
  readonly effects: readonly UsualEffect[];
  /** Whether it is one writing request. An action of several may stop between them. */
  readonly isOneRequest: boolean;
  readonly resultShapes: ReadonlySet<string>;
}

/** Fewer successes than this show too little. */
export const sampleMin = 20;
/** An effect is usual if this share of the successes has it. */
const usualShareMin = 0.9;

/** `calm` are the successes of one action in the calm step. Undefined if they show no effect. */
export function learnUsual(
  calm: readonly PerformedAction[],
  locations: readonly KnownLocation[],
): UsualAction | undefined {
  if (calm.length < sampleMin) return undefined;
  const effects = locations.flatMap((location) => usualEffectIn(location, calm) ?? []);
  if (effects.length === 0) return undefined;
  return {
    effects,
    isOneRequest: calm.every((action) => writingRequests(action).length === 1),
    resultShapes: new Set(calm.map(resultShapeOf)),
  };
}

export interface OccasionalEffect {
  readonly location: KnownLocation;
  readonly share: number;
}

/** The lasting effects that some of the successes have, but too few to make them usual. */
export const occasionalEffects = (
  calm: readonly PerformedAction[],
  locations: readonly KnownLocation[],
): OccasionalEffect[] =>
  locations
    .filter(({ isTransient, traits }) => !isTransient && !traits.isOptional && !traits.isQueue)
    .map((location) => {
      const having = calm.filter(({ id }) => countIn(location, id) > 0);
      return { location, share: having.length / calm.length };
    })
    .filter(({ share }) => share > 0 && share < usualShareMin);

function usualEffectIn(
  location: KnownLocation,
  calm: readonly PerformedAction[],
): UsualEffect | undefined {
  const having = calm.filter(({ id }) => countIn(location, id) > 0);
  if (having.length < usualShareMin * calm.length) return undefined;
  const commonest = largestGroup(having, ({ id }) => countIn(location, id));
  const states = having.map(({ id }) => location.effects.get(id)!.state ?? {});
  const constant = Object.entries(states[0]!).filter(([column, value]) =>
    states.every((state) => state[column] === value),
  );
  return {
    location,
    count: countIn(location, commonest[0]!.id),
    isUniform: commonest.length === having.length,
    isUniversal: having.length === calm.length,
    caveat: caveatFor(location),
    state: Object.fromEntries(constant),
  };
}

function caveatFor({ traits, isTransient, isLate }: KnownLocation): string | undefined {
  if (traits.isGuess) return 'no foreign key links it to the action';
  if (traits.isOptional || isTransient) return 'the service may drop it on purpose';
  return isLate ? 'it took longer than a step even without a fault' : undefined;
}

/** Leaves out the duplicates that dsp sent, whose lines begin with `again`. */
export const writingRequests = ({ requests }: PerformedAction): readonly string[] =>
  requests.filter((line) => !hasMethod(line, 'GET', 'HEAD', 'OPTIONS') && !isDuplicateLine(line));

/**
 * Whether the client was promised the action's effects. An action that returns normally may have
 * caught an error, or have got one in the body of a 200.
 */
export const isAcknowledged = (action: PerformedAction, usual: UsualAction): boolean =>
  action.outcome === 'ok' &&
  writingRequests(action).every((line) => /^[23]\d\d$/.test(replyIn(line))) &&
  usual.resultShapes.has(resultShapeOf(action));

/** The names in a result, with the values of its flags, to a depth of two. */
function resultShapeOf({ result }: PerformedAction): string {
  const shape = (value: unknown, depth: number): string => {
    if (typeof value === 'boolean') return String(value);
    if (depth === 0 || typeof value !== 'object' || value === null || Array.isArray(value))
      return '';
    const members = Object.entries(fields(value));
    return members.map(([name, member]) => `${name}(${shape(member, depth - 1)})`).join();
  };
  return shape(result, 2);
}
