/** Takes the censuses of a sweep: which effects each action has, as changes since the last one. */
import { messageOf } from '../../../core/errors.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import {
  type Census,
  type RecordedEffect,
  type LocationCensus,
  locationId,
  type ServersRead,
} from '../../../core/model/effects.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import { EffectDescriber } from './describe.ts';
import { type IssuedValues, type Owners, ownersOf, type Ownership } from './owners.ts';
import type { ItemList } from './items.ts';
import type { EffectStores } from './stores.ts';
import type { EffectTraffic } from './traffic.ts';
import { waitingJobs } from './waiting-jobs.ts';

export interface CensusRequest {
  readonly actions: readonly PerformedAction[];
  /** The actions for which waiting jobs are sought. */
  readonly incomplete: ReadonlySet<number>;
  /** The ids of the locations that hold effects. A row in one of them is not a job. */
  readonly effectLocations: ReadonlySet<string>;
  readonly withSchema: boolean;
}

const noEffect = JSON.stringify({ count: 0 } satisfies RecordedEffect);

export class CensusTaker {
  readonly #stores: EffectStores;
  readonly #traffic: EffectTraffic;
  /** What has been reported: for each location, each action's effect as JSON. */
  readonly #reported = new Map<string, Map<number, string>>();

  constructor(stores: EffectStores, traffic: EffectTraffic) {
    this.#stores = stores;
    this.#traffic = traffic;
  }

  /** `flush` resolves when the traffic so far has been observed. */
  async take(
    { actions, incomplete, effectLocations, withSchema }: CensusRequest,
    flush: () => Promise<void>,
  ): Promise<Omit<Census, 'boundSeconds'>> {
    let queued: readonly ItemList[];
    let stored: readonly ItemList[];
    try {
      // Queues come first: a job that ends in between has then left its effect for the next read.
      queued = incomplete.size > 0 ? await this.#stores.readKeyValue() : [];
      stored = await this.#stores.read(withSchema);
    } catch (error) {
      const problem = `a database could not be read: ${messageOf(error)}`;
      return { locations: [], blindSpots: this.#blindSpots(), problem };
    }
    await flush();
    const issued: IssuedValues = {
      ids: new Set(actions.map(({ id }) => String(id))),
      keys: new Set(actions.map(({ key }) => String(key))),
    };
    const collections = [...stored, ...this.#traffic.requests.collections];
    const owners = ownersOf(collections, issued);
    const otherTables = stored.filter(
      ({ table, location }) => table && !effectLocations.has(locationId(location)),
    );
    const queues = [...queued, ...otherTables];
    return {
      locations: collections.flatMap((each) =>
        this.#changesIn(each, owners.byCollection.get(each)),
      ),
      waiting: incomplete.size > 0 ? waitingJobs(incomplete, queues, owners, issued) : [],
      withTwins: incomplete.size > 0 ? this.#traffic.inputs.withTwins(incomplete, actions) : [],
      reads: this.#readSources(owners),
      overwrites: this.#traffic.leases.take(),
      blindSpots: this.#blindSpots(),
    };
  }

  #changesIn(collection: ItemList, ownership: Ownership | undefined): LocationCensus[] {
    const { location, table, traits, items } = collection;
    const before = this.#reported.get(locationId(location)) ?? new Map<number, string>();
    const owned = ownership?.byId ?? new Map<number, never>();
    if (before.size + owned.size === 0) return [];
    const uses = this.#traffic.tables;
    const describer = new EffectDescriber(collection, uses, owned.size > items.length);
    const now = new Map<number, string>();
    for (const [id, each] of owned) now.set(id, JSON.stringify(describer.describe(each)));
    this.#reported.set(locationId(location), now);
    const changed = [...new Set([...before.keys(), ...now.keys()])].filter(
      (id) => before.get(id) !== now.get(id),
    );
    const groups = Map.groupBy(changed, (id) => now.get(id) ?? noEffect);
    const changes = Array.from(groups, ([json, ids]) => ({
      ...(JSON.parse(json) as RecordedEffect),
      ids,
    }));
    return [
      {
        ...location,
        ...traits,
        ...(ownership?.isGuess && { isGuess: true }),
        ...(table && uses.traitsOf(table)),
        changes,
      },
    ];
  }

  #readSources({ byKey, byWord }: Owners): ServersRead[] {
    return this.#traffic.reads.take().map(({ id, servers, values }) => {
      const isOwn = (value: string): boolean =>
        value === String(id) ||
        [byWord, ...byKey.values()].some((owners) => owners.get(value) === id);
      return values.some(isOwn) ? { id, servers, namesOwnRow: true } : { id, servers };
    });
  }

  #blindSpots(): string[] {
    const { readRoles, blindSpots } = this.#stores;
    const ofLinks = [...this.#traffic.unread.values()]
      .filter(({ from, to }) => from !== clientsHost && from !== to && !readRoles.has(to))
      .map(({ from, to, reason }) => `messages and calls on ${from} → ${to}: ${reason}`);
    return [...blindSpots, ...ofLinks];
  }
}
