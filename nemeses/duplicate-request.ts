/**
 * duplicate-request: clients send actions twice with one id, as a proxy that retries or a double
 * click does. It finds handlers whose idempotency key is checked and stored in separate steps, or
 * is kept in the memory of one instance.
 */
import { z } from 'zod';
import type { DuplicateMode, FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import { faultCycle } from './cycle.ts';
import { choice } from './options.ts';

const allModes: readonly DuplicateMode[] = ['together', 'elsewhere', 'later'];

interface Duplication {
  readonly modes: readonly DuplicateMode[];
}

export const duplicateRequest: Nemesis = {
  family: 'duplicate-request',
  description: `sends idempotent actions twice with one id (modes: ${allModes.join(', ')})`,
  needs: [],
  needsIdempotentActions: true,

  async apply({ value }, _, clients) {
    const { modes } = value as Duplication;
    const before = clients!.requestsDuplicated();
    clients!.duplicateRequests(modes);
    const measure = async (): Promise<FaultEffect> =>
      clients!.requestsDuplicated() > before
        ? { hit: true }
        : { hit: false, why: 'no idempotent action was sent meanwhile' };
    return { outcome: 'installed', evidence: { modes }, measure };
  },

  async heal(_, clients) {
    clients!.duplicateRequests([]);
    return { outcome: 'installed', evidence: { duplicatedSoFar: clients!.requestsDuplicated() } };
  },

  generator({ random, stability, options }) {
    const fault: Duplication = { modes: choice(options, 'duplicate-request.mode', allModes) };
    return faultCycle({ random, stability, draw: () => fault });
  },
  options: {
    'duplicate-request.mode':
      'the second request goes at the same moment to the same instance (together) or to another (elsewhere), or after the first has ended (later)',
  },
  schema: {
    variants: () => [
      {
        modes: z.array(z.enum(allModes)).describe('when and where the second request is sent'),
      },
    ],
  },
};
