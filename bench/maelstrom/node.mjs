#!/usr/bin/env node
/** A node that floods broadcasts and echoes requests, and logs how long each message took, in ms. */
import { createInterface } from 'node:readline';

const nowMs = () => Number(process.hrtime.bigint()) / 1e6;
const seen = new Set();
let [id, neighbours, delays] = ['', [], []];
const send = (dest, body) => process.stdout.write(`${JSON.stringify({ src: id, dest, body })}\n`);

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.sentMs !== undefined) delays.push(nowMs() - body.sentMs);
  if (body.type === 'init')
    [id, neighbours] = [
      body.node_id,
      body.node_ids.filter((each) => each !== body.node_id).slice(0, 1),
    ];
  if (body.type === 'topology') neighbours = body.topology[id];
  if (body.type === 'echo' || (body.type === 'broadcast' && !seen.has(body.message)))
    for (const other of neighbours.filter((each) => each !== src))
      send(other, {
        type: body.type === 'echo' ? 'copy' : 'broadcast',
        message: body.message,
        sentMs: nowMs(),
      });
  if (body.type === 'broadcast') seen.add(body.message);
  const messages = body.type === 'read' ? [...seen] : undefined;
  if (body.msg_id !== undefined)
    send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo, messages });
});

setInterval(() => {
  if (delays.length > 0) console.error(delays.join('\n'));
  delays = [];
}, 1000);
