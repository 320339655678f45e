/** Reads the servers of a run in which effects can be stored: databases, Redis and mail sinks. */
import type { Topology } from '../../../core/model/topology.ts';
import type { StoredEntry } from '../../../wire/protocols/common/contents.ts';
import { protocolOfUrl } from '../../../wire/protocols/registry.ts';
import type { NodeAddresses } from '../../../core/seams/system.ts';
import type { WorkloadRun } from '../../../core/seams/workload.ts';
import { grouped } from '../../../core/text/numbers.ts';
import { type ItemList, type Item, itemFrom, withoutNumbers } from './items.ts';
import { TableReader, tableRowsMax } from './tables.ts';

export interface StoreOptions {
  readonly topology: Topology;
  readonly addresses: NodeAddresses;
  readonly directUrl: (node: string) => string;
  readonly workload: WorkloadRun;
}

export class EffectStores {
  /** The roles whose data is read here, so that their links need not be. */
  readonly readRoles = new Set<string>();
  readonly #tables: TableReader[] = [];
  readonly #keyValue = new Map<string, () => Promise<StoredEntry[]>>();
  readonly #mail = new Map<string, Item[]>();
  readonly #external: string[] = [];
  readonly #workload: WorkloadRun;

  constructor({ topology, addresses, directUrl, workload }: StoreOptions) {
    this.#workload = workload;
    for (const { name, nodes, external } of topology.roles) {
      const node = nodes[0]!;
      const { url = '', others = {} } = addresses[node] ?? {};
      const { tableQueries, readEntries } = protocolOfUrl(url) ?? {};
      // It may hold the ids of earlier runs, and any amount of data.
      if (external && (tableQueries ?? readEntries)) this.#external.push(name);
      else if (readEntries) this.#keyValue.set(name, () => readEntries(directUrl(node)));
      else if (tableQueries) {
        const query = (text: string) => workload.queryRows(node, text);
        this.#tables.push(new TableReader(name, tableQueries, query, workload.ignoredData));
        this.readRoles.add(name);
      } else if (url.startsWith('smtp:') && 'messages' in others) {
        this.#mail.set(node, []);
        this.readRoles.add(name);
      }
    }
  }

  get keyValueRoles(): string[] {
    return [...this.#keyValue.keys()];
  }

  get blindSpots(): string[] {
    const large = this.#tables.flatMap(({ tooLarge }) => Array.from(tooLarge));
    return [
      ...this.#external.map((name) => `the data of ${name}: dsp did not start it`),
      ...(large.length === 0
        ? []
        : [`the rows of ${large.join(', ')}: more than ${grouped(tableRowsMax / 4)}`]),
    ];
  }

  async begin(): Promise<void> {
    for (const reader of this.#tables) await reader.begin();
  }

  /** The current rows and mails. */
  async read(withSchema: boolean): Promise<ItemList[]> {
    for (const reader of this.#tables) await reader.refresh(withSchema);
    const collections = this.#tables.flatMap((reader) => reader.collections);
    for (const [server, items] of this.#mail) {
      const messages = await this.#workload.mailAt(server);
      for (const { to, subject, text, html } of messages.slice(items.length))
        items.push(itemFrom({ to: to.join(' '), subject, text: text || html }));
      collections.push({ location: { kind: 'mail', server, label: '' }, traits: {}, items });
    }
    return collections;
  }

  /** All values of the key-value stores, with keys that differ only in numbers as one location. */
  async readKeyValue(): Promise<ItemList[]> {
    const collections: ItemList[] = [];
    for (const [server, read] of this.#keyValue)
      for (const [label, entries] of Map.groupBy(await read(), ({ key }) => withoutNumbers(key))) {
        const items = entries.map(({ cells }) => itemFrom(cells));
        collections.push({ location: { kind: 'message', server, label }, traits: {}, items });
      }
    return collections;
  }
}
