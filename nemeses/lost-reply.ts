/**
 * lost-reply: requests arrive and take effect, and some of their replies do not. The sender sees
 * its connection reset or closed, or waits until the fault is healed. Drivers tell these apart:
 * Go's `lib/pq` sends a statement again only after an orderly close.
 *
 * The sender cannot distinguish such a request from one that never arrived. It must either report
 * an unknown outcome, or retry in a way that the receiver recognises as a duplicate.
 */
import { z } from 'zod';
import { present } from '../src/core/data/present.ts';
import { linkName } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Replies, ReplyFault } from '../src/core/seams/runtime.ts';
import { faultCycle } from './cycle.ts';
import {
  drawLinkTargets,
  linkTargetOption,
  resolveLinks,
  type TargetedLinks,
} from './link-targets.ts';
import { choice } from './options.ts';
import { linkAimFields, shareField, switchField } from './schema/common.ts';
import { asksForLeader } from './targets.ts';

const family = 'lost-reply';
const modes = ['reset', 'hang', 'close'] as const;

/**
 * The range of the share of replies that a fault drops. It is low enough that, even at the maximum,
 * about half of all three-statement transactions reach their commit.
 */
const percentMin = 10;
const percentMax = 20;

/**
 * The chance that a fault takes the default mode (`reset`), and likewise the default target (all
 * links), where no option sets them. The first fault always takes both.
 *
 * The defaults are favoured because a narrower target often misses the link that matters, and hangs
 * stop the clients after a few replies.
 */
const defaultChoiceShare = 0.75;

export const lostReply: Nemesis = {
  family,
  description: `delivers requests, and drops ${percentMin} to ${percentMax} % of their replies`,
  needs: ['links.lose-replies'],
  isForServers: true,
  async apply({ value }, cluster) {
    const drawn = value as ReplyFault & TargetedLinks;
    const { mode, share, durableShare, alsoCloses, target, order } = drawn;
    const { links, evidence } = await resolveLinks(drawn, cluster, 'reset', 'if targeted');
    if (links.length === 0)
      return {
        outcome: 'skipped',
        evidence: { why: `${target} selects no link of ${order.length} nodes` },
      };
    const replies = cluster.links.replies!;
    await replies.lose(links, { mode, share, ...present({ durableShare, alsoCloses }) });
    return {
      outcome: 'installed',
      evidence: { ...evidence, links: links.map(linkName) },
      measure: () => effectOn(replies),
    };
  },
  async heal(cluster) {
    const { count, listed } = await cluster.links.replies!.heal();
    return { outcome: 'installed', evidence: { lost: count, lostReplies: listed } };
  },

  generator(context) {
    const { random, stability, options, nodes, isReal } = context;
    const drawTarget = drawLinkTargets(family, options, context);
    const allowed = choice(options, `${family}.mode`, modes);
    const draw = (drawn: Random, isFirst: boolean): ReplyFault & TargetedLinks => {
      const takesDefault = (option: string): boolean =>
        !(`${family}.${option}` in options) &&
        (isFirst || drawn.fork(`usual ${option}`).chance(defaultChoiceShare));
      const otherModes = `${family}.mode` in options ? allowed : (['hang'] as const);
      return {
        mode: takesDefault('mode') ? 'reset' : drawn.fork('mode').pick(otherModes),
        ...(isReal === true && takesDefault('mode') && { alsoCloses: true }),
        share: drawn.fork('share').integer(percentMin, percentMax) / 100,
        ...(takesDefault('target') ? { target: 'all', order: nodes } : drawTarget(drawn)),
      };
    };
    // Only a responsive system can lose replies. So the first calm lasts half of the usual minimum,
    // which puts the first fault before those of other nemeses.
    return faultCycle({ random, stability, draw, firstCalmSeconds: stability.calmSeconds[0] / 2 });
  },
  options: {
    ...linkTargetOption(family),
    [`${family}.mode`]:
      'what happens to a connection that lost a reply: reset, close, hang (silent until the fault is healed)',
  },
  asksForLeader: (options) => asksForLeader(family, options),
  schema: {
    variants: (names) => [
      {
        ...linkAimFields(names),
        mode: z.enum(modes).describe('what happens to the connection'),
        share: shareField('the share of replies that are lost'),
        durableShare: shareField(
          'the share for commits and for writes outside a transaction',
        ).optional(),
        alsoCloses: switchField('with `reset`, half of the connections are closed instead'),
      },
    ],
  },
};

const effectOn = async (replies: Replies): Promise<FaultEffect> =>
  (await replies.lostCount()) > 0
    ? { hit: true }
    : { hit: false, why: 'no reply was lost, because its links carried few requests or none' };
