/**
 * packet_loss: drops each chunk with the probability `loss_rate`, plus `correlation` if the
 * previous one was dropped. Unlike lost packets, these bytes are never sent again: the stream
 * continues with a gap.
 */
import { toxicKind } from './toxic.ts';

export const packetLoss = toxicKind({
  fields: ['loss_rate', 'correlation'],
  hasFractions: true,
  pipe: () => {
    let isInBurst = false;
    return async (stub, { loss_rate, correlation }, random) => {
      for await (const chunk of stub) {
        const extra = isInBurst ? Math.max(0, correlation) : 0;
        isInBurst = random.fraction() < Math.max(0, loss_rate) + extra;
        if (!isInBurst) await stub.write(chunk);
      }
    };
  },
});
