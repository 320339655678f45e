/**
 * slow_close: passes bytes on immediately, and the end of the stream after `delay` milliseconds.
 */
import { nowMs, toxicKind } from './toxic.ts';

export const slowClose = toxicKind({
  fields: ['delay'],
  pipe:
    () =>
    async (stub, { delay }) => {
      for await (const chunk of stub) await stub.write(chunk);
      // The loop also ends at an interrupt. Only a real end is delayed; it is passed on at the
      // return.
      if ((await stub.read()) === 'ended') await stub.sleepUntil(nowMs() + delay);
    },
});
