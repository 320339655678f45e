/**
 * Keeps the toxics (Toxiproxy's faults) on one stream of a proxy in a safe order.
 *
 * Toxiproxy 2.12 appends each new toxic, and some orders cause problems. If a toxic that ends
 * connections (`limit_data`) follows one that delays data (`latency`), the latter has no reader,
 * and its removal then holds the proxy's lock indefinitely. A removed toxic passes on its data, and
 * drops it if the next toxic does not accept it within 5 s (`bandwidth`). So toxics that end
 * connections come first, and toxics are added and removed only at the end: those after the changed
 * one are removed first, starting with the last, and added again.
 */
import type { ToxicState } from './responses.ts';
import type { Toxiproxy } from './toxiproxy.ts';
import type { Stream, ToxicSpec } from './toxics.ts';

/** The toxics of a stream in order, as returned by the server or to be added. */
export type Chain = readonly (ToxicState | ToxicSpec)[];

/** From toxics that end connections to those that delay data. */
const order: readonly string[] = [
  'timeout',
  'reset_peer',
  'limit_data',
  'latency',
  'slicer',
  'bandwidth',
] satisfies ToxicSpec['type'][];

/** Replaces the toxics on a proxy's stream with the result of `change`. */
export async function changeChain(
  toxiproxy: Toxiproxy,
  { proxy, stream }: { readonly proxy: string; readonly stream: Stream },
  toxics: readonly ToxicState[],
  change: (chain: Chain) => Chain,
): Promise<void> {
  const before: Chain = toxics.filter((toxic) => toxic.stream === stream);
  const after = change(before).toSorted((a, b) => order.indexOf(a.type) - order.indexOf(b.type));
  // The common prefix stays. The remaining toxics are removed from the end, and the new ones added.
  const firstChanged = before.findIndex((toxic, i) => toxic !== after[i]);
  const keptCount = firstChanged === -1 ? before.length : firstChanged;
  for (const { name } of before.slice(keptCount).toReversed())
    await toxiproxy.removeToxic(proxy, name);
  // The server lists them in the order in which they were added.
  for (const toxic of after.slice(keptCount)) await toxiproxy.addToxic(proxy, toxic as ToxicSpec);
}
