// Clients for Redis, SMTP and the provider mock. None connects before its first use, because the
// configuration imports the services too.

import { Redis } from 'ioredis';
import nodemailer from 'nodemailer';

const TIMEOUT_MS = 1500;

export const cache = new Redis('redis://cache', {
  lazyConnect: true,
  connectTimeout: TIMEOUT_MS,
  commandTimeout: TIMEOUT_MS,
  socketTimeout: TIMEOUT_MS,
  maxRetriesPerRequest: 1,
});
cache.on('error', (error) => console.warn(`cache connection failed: ${error.message}`));

const mailer = nodemailer.createTransport({
  host: 'mail',
  port: 1025,
  dnsTimeout: TIMEOUT_MS,
  connectionTimeout: TIMEOUT_MS,
  greetingTimeout: TIMEOUT_MS,
  socketTimeout: TIMEOUT_MS,
});

export async function sendMail(to: string, subject: string, text: string): Promise<void> {
  await mailer.sendMail({ from: 'no-reply@example.com', to, subject, text });
}

export async function callProvider(
  method: 'GET' | 'POST' | 'PUT' | 'DELETE',
  path: string,
  { body, idempotencyKey }: { body?: object; idempotencyKey?: string } = {},
): Promise<{ id: string }> {
  const response = await fetch(`http://provider:4000/v1${path}`, {
    method,
    headers: {
      'content-type': 'application/json',
      ...(idempotencyKey && { 'idempotency-key': idempotencyKey }),
    },
    ...(body && { body: JSON.stringify(body) }),
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}`);
  return JSON.parse(text);
}
