/**
 * lost-message and duplicate-message: single messages between nodes vanish, or arrive a second
 * time. TCP hides both, so they exist only where dsp passes the messages itself.
 */
import type { FaultEffect, Nemesis } from '../src/core/seams/nemesis.ts';
import type { MessageFault } from '../src/core/seams/stdio.ts';
import { cycle } from './cycle.ts';

const [percentMin, percentMax] = [10, 50];

const messageNemesis = (family: string, fault: MessageFault, does: string): Nemesis => ({
  family,
  description: `${does.replace('SHARE', `${percentMin} to ${percentMax} % of the messages between nodes`)} (dsp maelstrom)`,
  needs: [`messages.${fault}`],
  options: {},
  generator: ({ random, stability }) =>
    cycle({
      random,
      stability,
      draw: (drawn) => ({ share: drawn.integer(percentMin, percentMax) / 100 }),
    }),
  async apply({ value }, { links }) {
    const messages = links.messages!;
    const before = messages.count(fault);
    messages.set(fault, (value as { share: number }).share);
    const measure = async (): Promise<FaultEffect> =>
      messages.count(fault) > before
        ? { hit: true }
        : { hit: false, why: 'the nodes sent each other few messages or none' };
    return { outcome: 'installed', evidence: {}, measure };
  },
  async heal({ links }) {
    links.messages!.set(fault, 0);
    return { outcome: 'installed', evidence: { messagesSoFar: links.messages!.count(fault) } };
  },
});

export const lostMessage = messageNemesis('lost-message', 'lose', 'drops SHARE');

export const duplicateMessage = messageNemesis(
  'duplicate-message',
  'duplicate',
  'delivers SHARE again, up to 1 s later',
);
