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
import type { EffectIntents, NamedEffect } from '../../../core/model/intent.ts';
import { isStampOf } from '../../../core/text/time-forms.ts';
import { hostDate } from '../../../core/time.ts';
import { effectAt } from '../../../../checkers/effects/words.ts';
import { unusedIntents } from '../../../../checkers/intent/intents.ts';

export interface CensusRequest {
  readonly actions: readonly PerformedAction[];
  /** The actions for which waiting jobs are sought. */
  readonly incomplete: ReadonlySet<number>;
  /** The ids of the locations that hold effects. A row in one of them is not a job. */
  readonly effectLocations: ReadonlySet<string>;
  readonly withSchema: boolean;
  /** Also seeks jobs in such a location if it is polled, as where a queue keeps finished jobs. */
  readonly seeksEverywhere?: boolean;
}

const noEffect = JSON.stringify({ count: 0 } satisfies RecordedEffect);

export class CensusTaker {
  readonly #stores: EffectStores;
  readonly #traffic: EffectTraffic;
  /** What has been reported: for each location, each action's effect as JSON. */
  readonly #reported = new Map<string, Map<number, string>>();
  /** By location. They are found in its first rows, while those are recent. */
  readonly #stamps = new Map<string, Map<string, boolean>>();
  readonly #intents: EffectIntents;
  #calmIds: ReadonlySet<number> = new Set();

  constructor(stores: EffectStores, traffic: EffectTraffic, intents: EffectIntents) {
    this.#intents = intents;
    this.#stores = stores;
    this.#traffic = traffic;
  }

  /** `flush` resolves when the traffic so far has been observed. */
  async take(
    { actions, incomplete, effectLocations, withSchema, seeksEverywhere }: CensusRequest,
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
    const uses = this.#traffic.tables;
    const mayHoldJobs = ({ table, location }: ItemList): boolean =>
      table !== undefined &&
      (!effectLocations.has(locationId(location)) ||
        (seeksEverywhere === true && uses.traitsOf(table).isQueue === true));
    const queues = [...queued, ...stored.filter(mayHoldJobs)];
    if (uses.isCalm) this.#calmIds = new Set(actions.map(({ id }) => id));
    const isExample = ({ table }: ItemList, id: number): boolean =>
      this.#calmIds.has(id) || !(table && uses.traitsOf(table).isQueue);
    return {
      locations: collections.flatMap((each) =>
        this.#changesIn(each, owners.byCollection.get(each)),
      ),
      waiting:
        incomplete.size > 0 ? waitingJobs(incomplete, queues, owners, issued, isExample) : [],
      withTwins: incomplete.size > 0 ? this.#traffic.inputs.withTwins(incomplete, actions) : [],
      reads: this.#readSources(owners),
      unusedIntents: unusedIntents(this.#intents, this.#effectsIn(collections)),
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
    const stamps = table ? this.#stampsOf(collection) : [];
    return [
      {
        ...location,
        ...traits,
        ...(ownership?.isGuess && { isGuess: true }),
        ...(table && uses.traitsOf(table)),
        ...(stamps.length > 0 && { stamps }),
        changes,
      },
    ];
  }

  #stampsOf({ location, items }: ItemList): string[] {
    const isStamp = this.#stamps.get(locationId(location)) ?? new Map<string, boolean>();
    this.#stamps.set(locationId(location), isStamp);
    for (const [column, value] of Object.entries(items[0]?.cells ?? {}))
      if (value !== null && !isStamp.has(column))
        isStamp.set(column, isStampOf(value, hostDate().getTime()));
    return [...isStamp.keys()].filter((column) => isStamp.get(column));
  }

  /** All that a declaration may name, including what carries no action's id. */
  #effectsIn(collections: readonly ItemList[]): NamedEffect[] {
    const columns = collections.flatMap(({ location, table, items }) =>
      Object.keys((table && items[0]?.cells) ?? {}).map((column) => `${location.label}.${column}`),
    );
    return [
      ...collections.map(({ location }) => effectAt(location)),
      ...columns.map((name): NamedEffect => ({ kind: 'column', name })),
      ...this.#stores.keyValueRoles.map((name): NamedEffect => ({ kind: 'role', name })),
    ];
  }

  #readSources({ byKey, byWord }: Owners): ServersRead[] {
    return this.#traffic.reads.take().map(({ values, ...read }) => {
      const { id } = read;
      const isOwn = (value: string): boolean =>
        value === String(id) ||
        [byWord, ...byKey.values()].some((owners) => owners.get(value) === id);
      return values.some(isOwn) ? Object.assign(read, { namesOwnRow: true as const }) : read;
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
