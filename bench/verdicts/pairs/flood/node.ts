/** A broadcast node for Maelstrom, which passes each new message on to every other node. */
import { createInterface } from 'node:readline';

type Body = { readonly msg_id?: number } & (
  | { readonly type: 'init'; readonly node_id: string; readonly node_ids: readonly string[] }
  | { readonly type: 'broadcast'; readonly message: number }
  | { readonly type: 'pass'; readonly messages: readonly number[] }
  | { readonly type: 'read' | 'topology' }
);

const seen = new Set<number>();
let self = '';
let peers: readonly string[] = [];

export function startNode(): void {
  createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, body } = JSON.parse(line) as { src: string; body: Body };
    if (body.type === 'pass') return learn(body.messages, src);
    if (body.type === 'broadcast') learn([body.message], src);
    if (body.type === 'init') {
      self = body.node_id;
      peers = body.node_ids.filter((id) => id !== self);
    }
    const result = body.type === 'read' ? { messages: [...seen] } : {};
    send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...result });
  });
}

export function resendAll(): void {
  for (const peer of peers) send(peer, { type: 'pass', messages: [...seen] });
}

function learn(received: readonly number[], sender: string): void {
  const messages = received.filter((message) => !seen.has(message));
  if (messages.length === 0) return;
  for (const message of messages) seen.add(message);
  for (const peer of peers) if (peer !== sender) send(peer, { type: 'pass', messages });
}

function send(dest: string, body: object): void {
  console.log(JSON.stringify({ src: self, dest, body }));
}
