/**
 * Declines a client's offer to switch to HTTP/2 or TLS. The JDK's client adds `Upgrade: h2c` to
 * ordinary requests, and continues with HTTP/1.1 if the server ignores it (RFC 9110, section 7.8).
 */
import type { IncomingMessage } from 'node:http';

export const acceptsUpgrade = ({ headers }: IncomingMessage): boolean =>
  !/^(?:h2c?|HTTP|TLS)\b/i.test(headers.upgrade ?? '');
