/** The main loop of `dsp worker`: serves the oldest campaign that it can run, then the next. */
import { DspError, messageOf, usageError } from '../../core/errors.ts';
import { admit, type Trust } from './admission.ts';
import type { Offer } from './messages.ts';
import { currentOffers, offerText, sendNote } from './offers.ts';
import { offerPollMs, serveOffer, type ServeOptions } from './serve-offer.ts';
import { sleepUnlessAborted, unlessAborted } from './waiting.ts';

export interface QueueWorkerOptions extends ServeOptions {
  readonly trust: Trust;
  /** How long it waits for a campaign; undefined for no limit. */
  readonly idleSeconds: number | undefined;
  readonly onProgress: (line: string) => void;
}

/** Resolves when idle or interrupted. Rejects with a usage error if every campaign refused it. */
export async function serve(options: QueueWorkerOptions): Promise<void> {
  const { server, idleSeconds = Infinity, onProgress } = options;
  const ended = AbortSignal.any([options.signal, server.failed]);
  const refused = new Set<string>();
  let hasServed = false;
  let idleSinceMs = performance.now();
  try {
    for (;;) {
      const next = await unlessAborted(nextOffer(refused, options), ended);
      if (next === undefined) {
        if (performance.now() - idleSinceMs >= idleSeconds * 1000) break;
        await sleepUnlessAborted(offerPollMs, ended);
        continue;
      }
      const { sweep, campaign } = next.offer;
      const title = `the ${sweep ? 'sweep' : 'campaign'} from seed ${campaign.seeds.first}`;
      onProgress(`joined ${title}`);
      const runs = await serveOffer(next.id, next.offer, options);
      onProgress(`left ${title} after ${runs} ${runs === 1 ? 'run' : 'runs'}`);
      ended.throwIfAborted();
      hasServed = true;
      idleSinceMs = performance.now();
    }
  } catch (thrown) {
    if (thrown === options.signal.reason) return;
    server.onError(thrown);
    throw server.failed.reason ?? thrown;
  }
  if (refused.size > 0 && !hasServed) throw usageError('every campaign has refused this worker');
  onProgress(`no campaign for ${idleSeconds} s: done`);
}

/**
 * Returns the first offer (published campaign) that this worker may serve. The id of any that it
 * may not is added to `refused`, and the reason is sent to that coordinator.
 */
async function nextOffer(
  refused: Set<string>,
  { server: { redis }, name, trust, onNote }: QueueWorkerOptions,
): Promise<{ readonly id: string; readonly offer: Offer } | undefined> {
  for (const id of await currentOffers(redis)) {
    const json = refused.has(id) ? '' : await offerText(redis, id);
    if (json === '') continue;
    try {
      return { id, offer: await admit(json, trust) };
    } catch (thrown) {
      const line = `worker ${name} is refused: ${messageOf(thrown)}`;
      onNote(thrown instanceof DspError && thrown.hint ? `${line} (${thrown.hint})` : line);
      refused.add(id);
      await sendNote(redis, id, line);
    }
  }
  return undefined;
}
