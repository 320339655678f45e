/** Reads what a mail sink has received. */
import { text } from 'node:stream/consumers';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { NodeAddress } from '../../core/seams/system.ts';

/** A message that `mail()` has accepted. A subject or body that it lacks is an empty string. */
export interface MailMessage {
  /** The sender of the SMTP envelope. */
  readonly from: string;
  /** The recipients of the SMTP envelope, which include Cc and Bcc. */
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** By lower-case name, not decoded. */
  readonly headers: Readonly<Record<string, string>>;
}

const silenceMsMax = 30_000;

/**
 * Fetches all messages from the node `name`. Its `messages` port sends them as a JSON array that
 * ends with a newline, so a response without one was cut off.
 */
export async function messagesAt(
  name: string,
  { url, others: { messages } }: NodeAddress,
  surroundings: Surroundings,
): Promise<MailMessage[]> {
  if (messages === undefined || !url?.startsWith('smtp:'))
    throw new TypeError(`nodes.${name} has no messages: its role is not mail() or a mail catcher`);
  const socket = surroundings.connect(messages);
  socket.setTimeout(silenceMsMax, () => socket.destroy(new Error(`${name} does not respond`)));
  const json = await text(socket);
  if (!json.endsWith('\n')) throw new Error(`${name} closed the connection`);
  return JSON.parse(json) as MailMessage[];
}
