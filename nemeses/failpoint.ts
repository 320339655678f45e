/**
 * failpoint: calls of `failpoint(name)` in the nodes' own code return true now and then ("fire"),
 * so that the code takes an error path that its author marked.
 *
 * `cluster.assertions` keeps the active failpoints and counts their firings. Its `remote`, if
 * present, exchanges both with the nodes.
 */
import { z } from 'zod';
import { usageError } from '../src/core/errors.ts';
import type { Random } from '../src/core/random.ts';
import type { ActiveFailpoints } from '../src/core/seams/assertions.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import { faultCycle } from './cycle.ts';
import { shareField } from './schema/common.ts';

/** The shares of calls that fire, one of which is drawn for each fault. */
const shares = [0.05, 0.2, 0.5];
/** The share in the first fault of a run. */
const firstShare = 0.2;

export const failpoint: Nemesis = {
  family: 'failpoint',
  description: 'makes 5 to 50 % of the calls of failpoint() in the nodes return true',
  needs: ['code.failpoints'],
  needsFailpoints: true,
  async apply({ value }, { assertions }) {
    const fault = value as ActiveFailpoints;
    assertions!.activate(fault);
    const { remote } = assertions!;
    if (remote) await remote.sync();
    const nameSuffix = typeof fault.names === 'string' ? '' : ` named ${fault.names.join(' or ')}`;
    const measure = async (): Promise<FaultEffect> => {
      if (remote) await remote.sync();
      return assertions!.firedCount() > 0
        ? { hit: true }
        : {
            hit: false,
            why: `no failpoint${nameSuffix} fired; does the load reach a call of one?`,
          };
    };
    return { outcome: 'installed', evidence: {}, measure };
  },
  async heal({ assertions }) {
    if (assertions!.remote) await assertions!.remote.stopFailpoints();
    const { count, listed } = assertions!.deactivate();
    return { outcome: 'installed', evidence: { fired: count, firings: listed } };
  },

  generator({ random, stability, options }) {
    const names = options['failpoint.name']?.split(',').map((name) => name.trim());
    const share = parseShare(options['failpoint.share']);
    // Some faults activate only half of the failpoints. If all were always active, an early
    // failpoint could keep calls from reaching a later one.
    const draw = (drawn: Random, isFirst: boolean): ActiveFailpoints => ({
      share: share ?? (isFirst ? firstShare : drawn.fork('share').pick(shares)),
      names: names ?? (isFirst || drawn.fork('names').chance(0.5) ? 'all' : 'half'),
      draw: drawn.fork('draw').integer(0, 2 ** 30),
    });
    return faultCycle({ random, stability, draw });
  },
  options: {
    'failpoint.name': 'the failpoints that may fire [all, or half of them, by the seed]',
    'failpoint.share': 'the share of their calls that fire, above 0 and below 1',
  },
  schema: {
    variants: () => [
      {
        share: shareField('the share of calls that fire'),
        names: z
          .union([z.enum(['all', 'half']), z.array(z.string())])
          .describe('the active failpoints'),
        draw: z.number().describe('selects the failpoints of `half`'),
      },
    ],
  },
};

function parseShare(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (Number(text) > 0 && Number(text) < 1) return Number(text);
  throw usageError(`option failpoint.share is "${text}", not above 0 and below 1`, '0.2');
}
