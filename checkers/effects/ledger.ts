/** Adds up the censuses of a sweep into the current effects of every action. */
import {
  type RecordedEffect,
  type Location,
  type LocationCensus,
  locationId,
  type LocationTraits,
} from '../../src/core/model/effects.ts';

export interface KnownLocation extends Location {
  traits: LocationTraits;
  /** By action id. An effect that the service has removed stays here: the action did have it. */
  readonly effects: Map<number, RecordedEffect>;
  /** Whether an effect has disappeared, so that the service seems to clean this location up. */
  isTransient: boolean;
  /** Whether effects of the calm step arrived or changed only after it, as with a rare timer. */
  isLate: boolean;
}

interface Circumstances {
  /** Whether an action's first effect in a location should have come earlier. */
  readonly isOverdue: (id: number) => boolean;
  /** The role that the current step kills or restarts. */
  readonly stoppedServer: string | undefined;
}

export class EffectLedger {
  readonly #locations = new Map<string, KnownLocation>();

  get locations(): readonly KnownLocation[] {
    return [...this.#locations.values()];
  }

  /** Returns the ids of the actions that have lost an effect in a crash of its server. */
  add(census: readonly LocationCensus[], { isOverdue, stoppedServer }: Circumstances): number[] {
    const lost: number[] = [];
    for (const { kind, server, label, changes, ...traits } of census) {
      const location = this.#locationOf({ kind, server, label });
      location.traits = traits;
      const mayLose = server === stoppedServer && !location.isTransient && !traits.hasDeletes;
      for (const { ids, ...effect } of changes)
        for (const id of ids) {
          const hasDisappeared = effect.count === 0 && countIn(location, id) > 0;
          if (hasDisappeared && !mayLose) {
            location.isTransient = true;
            continue;
          }
          if (hasDisappeared) lost.push(id);
          location.isLate ||= isOverdue(id) && isProgress(location.effects.get(id), effect);
          location.effects.set(id, effect);
        }
    }
    return lost;
  }

  #locationOf(location: Location): KnownLocation {
    const id = locationId(location);
    if (!this.#locations.has(id))
      this.#locations.set(id, {
        ...location,
        traits: {},
        effects: new Map(),
        isTransient: false,
        isLate: false,
      });
    return this.#locations.get(id)!;
  }
}

/** Whether the effect is new, or a column has left a state that rows pass through. */
const isProgress = (before: RecordedEffect | undefined, { state = {} }: RecordedEffect): boolean =>
  before === undefined ||
  (before.passing ?? []).some(
    (column) => column in state && state[column] !== before.state![column],
  );

/** A request without a response counts, because its receiver may have acted on it. */
export const mostIn = (location: KnownLocation, id: number): number => {
  const { count = 0, unconfirmed = 0 } = location.effects.get(id) ?? {};
  return count + unconfirmed;
};

export const countIn = (location: KnownLocation, id: number): number =>
  location.effects.get(id)?.count ?? 0;
