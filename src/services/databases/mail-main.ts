/**
 * The server program of the `mail()` role. It accepts every message by SMTP, and sends all stored
 * messages as JSON to each connection on a second port. It imports nothing from dsp, because a
 * container gets only this file.
 */
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import PostalMime from 'postal-mime';
import { SMTPServer, type SMTPServerEnvelope } from 'smtp-server';
import type { MailMessage } from './mail-messages.ts';

const [host, smtpPort, messagesPort, folder] = process.argv.slice(2);
const file = `${folder}/messages.jsonl`;
appendFileSync(file, '');

const smtp = new SMTPServer({
  authOptional: true,
  allowInsecureAuth: true,
  // Clients that are offered TLS use it, and would then refuse the certificate.
  disabledCommands: ['STARTTLS'],
  disableReverseLookup: true,
  onAuth: (_login, _session, done) => done(null, { user: 'anyone' }),
  onData(stream, { envelope }, reply) {
    const chunks: Buffer[] = [];
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    stream.on('end', () => void store(Buffer.concat(chunks), envelope).then(() => reply(), reply));
  },
});
// Faults and probes reset connections, which the library reports as errors of the server. Ignore
// those, and fail only if the server could not listen.
smtp.on('error', (error: Error) => {
  if (!smtp.server.listening) throw error;
});

// The second port sends the stored messages as one JSON array. SMTP starts once this port listens.
createServer((socket) => {
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  socket
    .on('error', () => {})
    .resume()
    .end(`[${lines.join(',')}]\n`);
}).listen(Number(messagesPort), host, () => smtp.listen(Number(smtpPort), host));

async function store(raw: Buffer, { mailFrom, rcptTo }: SMTPServerEnvelope): Promise<void> {
  const { subject = '', text = '', html = '', headers } = await PostalMime.parse(raw);
  const message: MailMessage = {
    from: mailFrom ? mailFrom.address : '',
    to: rcptTo.map(({ address }) => address),
    subject,
    text,
    html,
    headers: Object.fromEntries(headers.map(({ key, value }) => [key, value])),
  };
  appendFileSync(file, `${JSON.stringify(message)}\n`, { flush: true });
}
