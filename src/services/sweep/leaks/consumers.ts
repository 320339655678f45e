/**
 * Finds queue consumers and subscribers that did not resume after a fault. A consumer is recognised
 * because it keeps asking for work while the clients are idle. Only the number of consuming
 * instances is compared, because a standby may take over from a leader.
 */
import { clientsHost, linkName } from '../../../core/model/ids.ts';
import type { Leftover } from '../../../core/model/sweep.ts';
import { isKeyValue } from '../../../wire/protocols/registry.ts';
import type { Consumer } from '../../../core/seams/activity.ts';
import {
  type LinkView,
  formatRequest,
  sumBy,
  viewLinks,
  type WatchContext,
  watchUntil,
} from './view.ts';

/** A consumer on one link. `key` is the same for all instances of a role, and `id` is not. */
type LinkConsumer = Consumer & {
  readonly link: LinkView;
  readonly key: string;
  readonly id: string;
};

/** The shortest and the longest time for which the idle system is observed. */
const calmMs = 1200;
const calmMsMax = 8000;
/** A request that is not repeated within this time is not a poll. */
const intervalMsMax = 3000;
/** Empty polls must span this long. A worker that has just run out of work stops sooner. */
const spanMsMin = 500;

/** Records the consumers of the idle system, and returns a check that they are all active. */
export async function watchConsumers(context: WatchContext): Promise<() => Promise<Leftover[]>> {
  const expected = Map.groupBy(await calmConsumers(context), ({ key }) => key);
  const calmKeys = new Set(consumersOf(await viewLinks(context)).map(({ key }) => key));
  return async () => {
    const active = new Map<string, LinkConsumer>();
    // Counts the instances on which a consumer of the baseline is active again.
    const activeInstancesOf = (baseline: LinkConsumer): number => {
      // A restarted instance may choose a new name for its channel or queue.
      const isRenamed = (each: LinkConsumer): boolean =>
        (each.isListening || (isKeyValue(each.link.protocol) && each.emptyReplies > 0)) &&
        !calmKeys.has(each.key) &&
        each.kind === baseline.kind &&
        each.link.route === baseline.link.route;
      const same = active.values().filter((each) => each.key === baseline.key || isRenamed(each));
      return new Set(same.map(({ link }) => link.from)).size;
    };
    const missing = () =>
      [...expected.values()].filter(
        (instances) => activeInstancesOf(instances[0]!) < instancesOf(instances),
      );
    const activeIn = activeSinceLastCall('replies');
    const isComplete = (links: readonly LinkView[]): boolean => {
      for (const each of activeIn(links)) active.set(each.id, each);
      return missing().length === 0;
    };
    // Wait for `boundSeconds` in three parts. Traffic during the last shows whether a role is busy.
    const thirdMs = (context.boundSeconds * 1000) / 3;
    if (await watchUntil(context, thirdMs, isComplete)) return [];
    // Some consumers only start when there is work.
    await context.burst();
    if (await watchUntil(context, thirdMs, isComplete)) return [];
    const before = await viewLinks(context);
    if (await watchUntil(context, thirdMs, isComplete)) return [];
    const after = await viewLinks(context);
    return missing().map((instances) => {
      const { key, link, kind, text } = instances[0]!;
      const count = activeInstancesOf(instances[0]!);
      // Lower the baseline, so that later checks do not report the same loss.
      expected.delete(key);
      if (count > 0) expected.set(key, instances.slice(0, count));
      const { from, to } = link.roles;
      // A role that is still busy may be working off a batch, or have fallen back to polling.
      // Other reads do not count, since a health check may cause them.
      const polls = ({ consumers }: LinkView): number =>
        kind === 'claim' ? 0 : sumBy(consumers, ({ emptyReplies }) => emptyReplies);
      const work = (links: readonly LinkView[]): number =>
        sumBy(links, (each) => (each.roles.from === from ? each.writes + polls(each) : 0));
      const subject =
        count === 0
          ? from
          : `${instancesOf(instances) - count} of ${instancesOf(instances)} instances of ${from}`;
      return {
        type: 'consumer-stopped',
        from,
        to,
        summary: `${subject} did not resume ${formatRequest(link, text)} on ${to} within ${context.boundSeconds} s`,
        isCertain: count === 0 && work(before) === work(after),
      };
    });
  };
}

/** Observes the idle system, and returns the consumers that still listen or poll. */
async function calmConsumers(context: WatchContext): Promise<LinkConsumer[]> {
  // By consumer id, `firstMs` is when it first polled empty or listened, and `lastMs` when it was
  // last active. It is `found` once that has gone on for `spanMsMin`.
  const firstMs = new Map<string, number>();
  const found = new Map<string, LinkConsumer>();
  const activeIn = activeSinceLastCall('emptyReplies');
  const lastMs = new Map<string, number>();
  const requestingIn = activeSinceLastCall('replies');
  let current: LinkConsumer[] = [];
  await watchUntil(context, calmMsMax, (links, elapsedMs) => {
    for (const each of activeIn(links))
      if (!firstMs.has(each.id)) firstMs.set(each.id, elapsedMs);
      else if (elapsedMs - firstMs.get(each.id)! >= spanMsMin) found.set(each.id, each);
    current = consumersOf(links);
    for (const { id } of requestingIn(links)) lastMs.set(id, elapsedMs);
    const isUndecided = ({ id, kind }: LinkConsumer): boolean =>
      (kind === 'claim' || firstMs.has(id)) &&
      !found.has(id) &&
      elapsedMs - (lastMs.get(id) ?? 0) < intervalMsMax;
    return elapsedMs >= calmMs && !current.some(isUndecided);
  });
  return current.filter(({ id }) => found.has(id));
}

/**
 * Returns a function that lists the consumers that are listening, or whose counter has changed
 * since its previous call.
 */
function activeSinceLastCall(counter: 'replies' | 'emptyReplies') {
  let counts: Map<string, number> | undefined;
  return (links: readonly LinkView[]): LinkConsumer[] => {
    const all = consumersOf(links);
    const last = counts;
    counts = new Map(all.map((each) => [each.id, each[counter]]));
    return all.filter(
      (each) => each.isListening || (last && each[counter] !== (last.get(each.id) ?? 0)),
    );
  };
}

const instancesOf = (all: readonly LinkConsumer[]): number =>
  new Set(all.map(({ link }) => link.from)).size;

const consumersOf = (links: readonly LinkView[]): LinkConsumer[] =>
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
