/**
 * SMTP, between a service and a mail server. Each message is one call, whose result starts with a
 * status of three digits, as in HTTP.
 *
 * It is never detected: FTP has the same greeting, and other runs read the messages from the mail
 * server itself. `dsp explore` reads it on the links to roles with an `smtp:` URL.
 */
import { errorMarker } from '../common/error-marker.ts';
import { redactText } from '../common/redaction.ts';
import type { Protocol } from '../protocol.ts';
import { sendText, SmtpReader } from './reader.ts';

export const smtp: Protocol = {
  name: 'smtp',
  family: 'service-call',
  urlSchemes: ['smtp'],
  carriesMail: true,
  detect: () => false,
  createReader: (listener) => new SmtpReader(listener),
  classify: () => ({ kind: 'write', reads: [], writes: ['mail'] }),
  resembles: (text) => text === sendText,
  redact: ({ text, parameters }) => ({
    text,
    parameters: parameters.map(redactText),
    redactResult: redactText,
    hidden: [],
  }),
  errors: {
    // A server may give this reply to any command, and then closes the connection.
    outagesOf: () => ['421'],
    encode(code) {
      const text = `${code} Service not available`;
      return { text, bytes: Buffer.from(`${text} (${errorMarker})\r\n`) };
    },
  },
};
