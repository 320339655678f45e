/**
 * noop: passes everything on, for connections that a toxic does not affect because of its toxicity.
 */
import { toxicKind } from './toxic.ts';

export const noop = toxicKind({
  fields: [],
  pipe: () => async (stub) => {
    for await (const chunk of stub) await stub.write(chunk);
  },
});
