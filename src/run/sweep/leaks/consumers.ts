/**
 * Finds consumers that have stopped. A consumer keeps asking for work while the clients are idle.
 * Instances are only counted, because a standby may take over from a leader.
 */
import { clientsHost, linkName } from '../../../core/model/ids.ts';
import type { Leftover } from '../../../core/model/sweep.ts';
import { isKeyValue } from '../../../core/protocols/registry.ts';
import type { Consumer } from '../../../core/seams/activity.ts';
import { type LinkView, quoted, sumBy, viewLinks, type WatchContext, watchUntil } from './view.ts';

/** `key` is the same at all instances of a role, and `id` is not. */
type Seen = Consumer & { readonly link: LinkView; readonly key: string; readonly id: string };

const calmMs = 1200;
const calmMsMax = 8000;
const intervalMsMax = 3000;
/** The last requests of a worker that has just run out of work lie closer than this. */
const spanMsMin = 500;

export async function watchConsumers(context: WatchContext): Promise<() => Promise<Leftover[]>> {
  const expected = Map.groupBy(await calmConsumers(context), ({ key }) => key);
  const calmKeys = new Set(consumersOf(await viewLinks(context)).map(({ key }) => key));
  return async () => {
    const active = new Map<string, Seen>();
    const countOf = (usual: Seen): number => {
      // A restarted instance may choose a new name for its channel or queue.
      const isRenamed = (each: Seen): boolean =>
        (each.isListening || (isKeyValue(each.link.protocol) && each.emptyReplies > 0)) &&
        !calmKeys.has(each.key) &&
        each.kind === usual.kind &&
        each.link.route === usual.link.route;
      const same = active.values().filter((each) => each.key === usual.key || isRenamed(each));
      return new Set(same.map(({ link }) => link.from)).size;
    };
    const missing = () =>
      [...expected.values()].filter((all) => countOf(all[0]!) < instancesOf(all));
    const activeIn = activeSinceLastCall('replies');
    const isComplete = (links: readonly LinkView[]): boolean => {
      for (const each of activeIn(links)) active.set(each.id, each);
      return missing().length === 0;
    };
    const thirdMs = (context.boundSeconds * 1000) / 3;
    if (await watchUntil(context, thirdMs, isComplete)) return [];
    // Some consumers only start when there is work.
    await context.burst();
    if (await watchUntil(context, thirdMs, isComplete)) return [];
    const before = await viewLinks(context);
    if (await watchUntil(context, thirdMs, isComplete)) return [];
    const after = await viewLinks(context);
    return missing().map((all) => {
      const { key, link, kind, text } = all[0]!;
      const count = countOf(all[0]!);
      expected.delete(key);
      if (count > 0) expected.set(key, all.slice(0, count));
      const { from, to } = link.roles;
      // A role that is still busy may be working off a batch, or have fallen back to polling.
      // Other reads do not count, since a health check may cause them.
      const polls = ({ consumers }: LinkView): number =>
        kind === 'claim' ? 0 : sumBy(consumers, ({ emptyReplies }) => emptyReplies);
      const work = (links: readonly LinkView[]): number =>
        sumBy(links, (each) => (each.roles.from === from ? each.writes + polls(each) : 0));
      const who =
        count === 0
          ? from
          : `${instancesOf(all) - count} of ${instancesOf(all)} instances of ${from}`;
      return {
        type: 'consumer-stopped',
        from,
        to,
        summary: `${who} did not resume ${quoted(link, text)} on ${to} within ${context.boundSeconds} s`,
        isCertain: count === 0 && work(before) === work(after),
      };
    });
  };
}

async function calmConsumers(context: WatchContext): Promise<Seen[]> {
  const firstMs = new Map<string, number>();
  const found = new Map<string, Seen>();
  const activeIn = activeSinceLastCall('emptyReplies');
  const lastMs = new Map<string, number>();
  const askingIn = activeSinceLastCall('replies');
  let current: Seen[] = [];
  await watchUntil(context, calmMsMax, (links, elapsedMs) => {
    for (const each of activeIn(links))
      if (!firstMs.has(each.id)) firstMs.set(each.id, elapsedMs);
      else if (elapsedMs - firstMs.get(each.id)! >= spanMsMin) found.set(each.id, each);
    current = consumersOf(links);
    for (const { id } of askingIn(links)) lastMs.set(id, elapsedMs);
    const isUndecided = ({ id, kind }: Seen): boolean =>
      (kind === 'claim' || firstMs.has(id)) &&
      !found.has(id) &&
      elapsedMs - (lastMs.get(id) ?? 0) < intervalMsMax;
    return elapsedMs >= calmMs && !current.some(isUndecided);
  });
  return current.filter(({ id }) => found.has(id));
}

/** The returned function gives the consumers that listen, or whose counter has changed. */
function activeSinceLastCall(counter: 'replies' | 'emptyReplies') {
  let counts: Map<string, number> | undefined;
  return (links: readonly LinkView[]): Seen[] => {
    const all = consumersOf(links);
    const last = counts;
    counts = new Map(all.map((each) => [each.id, each[counter]]));
    return all.filter(
      (each) => each.isListening || (last && each[counter] !== (last.get(each.id) ?? 0)),
    );
  };
}

const instancesOf = (all: readonly Seen[]): number =>
  new Set(all.map(({ link }) => link.from)).size;

const consumersOf = (links: readonly LinkView[]): Seen[] =>
  links
    .filter(({ from }) => from !== clientsHost)
    .flatMap((link) =>
      link.consumers.map((each) => ({
        ...each,
        link,
        key: `${link.route} ${each.shape}`,
        id: `${linkName(link)} ${each.shape}`,
      })),
    );
