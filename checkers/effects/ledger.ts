/** Adds up the censuses of a sweep into the current effects of every action, place by place. */
import {
  type Effect,
  type Place,
  type PlaceCensus,
  placeId,
  type PlaceTraits,
} from '../../src/core/model/effects.ts';

export interface KnownPlace extends Place {
  traits: PlaceTraits;
  /** By action id. An effect that the service has removed stays here: the action did have it. */
  readonly effects: Map<number, Effect>;
  /** Whether an effect has disappeared, so that the service seems to clean this place up. */
  isTransient: boolean;
  /** Whether effects of the calm step arrived only after it, as those of a rare timer do. */
  isLate: boolean;
}

interface Circumstances {
  /** Whether an action's first effect in a place should have come earlier. */
  readonly isOverdue: (id: number) => boolean;
  /** The role that the current step kills or restarts. */
  readonly stoppedServer: string | undefined;
}

export class EffectLedger {
  readonly #places = new Map<string, KnownPlace>();

  get places(): readonly KnownPlace[] {
    return [...this.#places.values()];
  }

  /** Returns the ids of the actions that have lost an effect in a crash of its server. */
  add(census: readonly PlaceCensus[], { isOverdue, stoppedServer }: Circumstances): number[] {
    const lost: number[] = [];
    for (const { kind, server, label, changes, ...traits } of census) {
      const place = this.#placeOf({ kind, server, label });
      place.traits = traits;
      const mayLose = server === stoppedServer && !place.isTransient && !traits.hasDeletes;
      for (const { ids, ...effect } of changes)
        for (const id of ids) {
          const hasDisappeared = effect.count === 0 && countIn(place, id) > 0;
          if (hasDisappeared && !mayLose) {
            place.isTransient = true;
            continue;
          }
          if (hasDisappeared) lost.push(id);
          place.isLate ||= !place.effects.has(id) && isOverdue(id);
          place.effects.set(id, effect);
        }
    }
    return lost;
  }

  #placeOf(place: Place): KnownPlace {
    const id = placeId(place);
    if (!this.#places.has(id))
      this.#places.set(id, {
        ...place,
        traits: {},
        effects: new Map(),
        isTransient: false,
        isLate: false,
      });
    return this.#places.get(id)!;
  }
}

/** A request without a response counts, because its receiver may have acted on it. */
export const mostIn = (place: KnownPlace, id: number): number => {
  const { count = 0, inDoubt = 0 } = place.effects.get(id) ?? {};
  return count + inDoubt;
};

export const countIn = (place: KnownPlace, id: number): number => place.effects.get(id)?.count ?? 0;
