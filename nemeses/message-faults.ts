/**
 * lost-message and duplicate-message: single messages between nodes vanish, or arrive a second
 * time. TCP hides both, so they exist only where dsp passes the messages itself.
 */
import { clientsHost } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import type { MessageFault } from '../src/core/seams/stdio.ts';
import { faultCycle } from './cycle.ts';
import {
  bothDirections,
  drawLinkTargets,
  linkTargetOption,
  resolveLinks,
  type TargetedLinks,
} from './link-targets.ts';
import { linkAimFields, shareField } from './schema/common.ts';
import { asksForLeader } from './targets.ts';

interface MessageFaultStart extends TargetedLinks {
  /** The share of the messages that the fault affects, from 0 to 1. */
  readonly share: number;
}

const percentMin = 10;
const percentMax = 50;

/** Builds one of the two nemeses. `SHARE` in the template stands for the range of shares. */
const messageNemesis = (
  family: string,
  fault: MessageFault,
  descriptionTemplate: string,
): Nemesis => ({
  family,
  description: `${descriptionTemplate.replace('SHARE', `${percentMin} to ${percentMax} % of the messages between nodes`)} (dsp maelstrom)`,
  needs: [`messages.${fault}`],
  async apply({ value }, cluster) {
    const drawn = value as MessageFaultStart;
    const { links, evidence } = await resolveLinks(drawn, cluster, 'delay', 'if targeted');
    const pairs = links.filter(({ from }) => from !== clientsHost).flatMap(bothDirections);
    const messages = cluster.links.messages!;
    const before = messages.count(fault);
    messages.set(fault, drawn.share, pairs);
    const measure = async (): Promise<FaultEffect> =>
      messages.count(fault) > before
        ? { hit: true }
        : {
            hit: false,
            why: 'the nodes sent each other few messages or none, and those of services are never hit',
          };
    return { outcome: 'installed', evidence, measure };
  },
  async heal({ links }) {
    links.messages!.set(fault, 0, []);
    return { outcome: 'installed', evidence: { messagesSoFar: links.messages!.count(fault) } };
  },

  generator(context) {
    const { random, stability, options } = context;
    const drawTarget = drawLinkTargets(
      family,
      { [`${family}.target`]: 'all', ...options },
      context,
    );
    const draw = (drawn: Random): MessageFaultStart => ({
      share: drawn.integer(percentMin, percentMax) / 100,
      ...drawTarget(drawn),
    });
    return faultCycle({ random, stability, draw });
  },
  options: linkTargetOption(family),
  asksForLeader: (options) => asksForLeader(family, options),
  schema: {
    variants: (names) => [
      {
        ...linkAimFields(names),
        share: shareField('the share of messages that are affected'),
      },
    ],
  },
});

export const lostMessage = messageNemesis('lost-message', 'lose', 'drops SHARE');

export const duplicateMessage = messageNemesis(
  'duplicate-message',
  'duplicate',
  'delivers SHARE again, up to 1 s later',
);
