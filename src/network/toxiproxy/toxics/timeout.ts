/**
 * timeout: drops all bytes; the connection is closed when none arrived for `timeout` milliseconds,
 * or never if that is 0.
 *
 * With 0 it is a black hole: the connection stays open and silent until the toxic is removed. Then
 * it is closed, because the dropped bytes can never arrive.
 */
import { toxicKind } from './toxic.ts';

export const timeout = toxicKind({
  fields: ['timeout'],
  closesWhenRemoved: true,
  pipe:
    () =>
    async (stub, { timeout }) => {
      const withinMs = timeout > 0 ? timeout : Infinity;
      for (;;) {
        const chunk = await stub.read(withinMs);
        // `read` gives `late` at the timeout, and another string at the stream's end or an
        // interrupt.
        if (chunk === 'late') return stub.close();
        if (typeof chunk === 'string') return;
      }
    },
});
