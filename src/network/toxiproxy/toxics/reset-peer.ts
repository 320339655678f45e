/**
 * reset_peer: closes the connection `timeout` milliseconds after the first bytes, which are lost.
 *
 * Both peers see a reset if the connection was opened while the toxic existed. An older connection
 * is closed normally: like the real server, this one decides at the start of a connection how it
 * will end. An interrupt closes the connection immediately, because bytes are already missing.
 */
import { nowMs, toxicKind } from './toxic.ts';

export const resetPeer = toxicKind({
  fields: ['timeout'],
  closesWithReset: true,
  pipe:
    () =>
    async (stub, { timeout }) => {
      const first = await stub.read();
      if (first === 'interrupted') return;
      await stub.sleepUntil(nowMs() + timeout);
      stub.close();
    },
});
