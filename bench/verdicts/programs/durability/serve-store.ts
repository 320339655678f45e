/** Serves a store's registers, one request at a time, and exits at the first error. */
import type { Value } from 'dsp-harness';
import { serve } from '../shared/serve.ts';

export type Entry = readonly [key: string, value: Value];

interface Store {
  get(key: string): Value | undefined;
  /** Returns when the value is durable. */
  put(key: string, value: Value): void;
}

/** A read has only `key`, and only a compare-and-set has `from`. */
interface Request {
  readonly key: string;
  readonly from?: Value;
  readonly value?: Value;
}

export function serveStore(store: Store): void {
  serve<Request>(({ key, from, value }, reply) => {
    try {
      if (value === undefined) return reply(200, store.get(key) ?? null);
      if (from !== undefined && from !== (store.get(key) ?? null)) return reply(200, false);
      store.put(key, value);
      reply(200, true);
    } catch (error) {
      // Memory and disk may differ, so no further request may be served.
      console.error(String(error));
      process.exit(1);
    }
  });
}
