/**
 * Sets that are replicated over UDP. Each node logs its own additions. Its heartbeats say how much
 * of a peer's log it has, and the peer replies with the rest, one datagram for each addition.
 */
import { createSocket, type RemoteInfo } from 'node:dgram';
import { openJournal } from '../shared/journal.ts';
import { serve } from '../shared/serve.ts';

interface Addition {
  readonly origin: string;
  /** Its position in the log of `origin`. */
  readonly index: number;
  readonly set: string;
  readonly element: number;
}

interface Heartbeat {
  readonly from: string;
  readonly nextIndex: number;
  readonly suspectsYou: boolean;
}

const { BUG, HOST, NAME = '', PEERS = '' } = process.env;
const port = 7946;
const heartbeatMs = 200;
const suspectAfterMs = 1000;
const batchMax = 100;

const journal = openJournal<Addition>();
const ownLog = [...journal.records];
const sets = new Map<string, Set<number>>();
const nextIndexes = new Map<string, number>();
const lastSeenMs = new Map<string, number>();
for (const addition of ownLog) apply(addition);

const socket = createSocket('udp4', (bytes, sender) => {
  const message = JSON.parse(bytes.toString()) as Addition | Heartbeat;
  if ('origin' in message) onAddition(message);
  else onHeartbeat(message, sender);
}).bind(port, HOST);

setInterval(() => {
  for (const peer of PEERS.split(',')) {
    const nextIndex = nextIndexes.get(peer) ?? 0;
    send({ from: NAME, nextIndex, suspectsYou: isSuspected(peer) }, port, peer);
  }
}, heartbeatMs);

serve<{ set: string; element?: number }>(({ set, element }, reply) => {
  if (element === undefined) return reply(200, [...(sets.get(set) ?? [])]);
  const addition = { origin: NAME, index: ownLog.length, set, element };
  journal.append(addition);
  ownLog.push(addition);
  apply(addition);
  reply(200, null);
});

function onHeartbeat({ from, nextIndex, suspectsYou }: Heartbeat, sender: RemoteInfo): void {
  // Each waits for the other to give in. After a one-way cut, only one of them suspects the other.
  if (BUG === 'never-rejoins' && suspectsYou && isSuspected(from)) return;
  lastSeenMs.set(from, performance.now());
  for (const addition of ownLog.slice(nextIndex, nextIndex + batchMax))
    send(addition, sender.port, sender.address);
}

function onAddition(addition: Addition): void {
  const { origin, index } = addition;
  const expected = nextIndexes.get(origin) ?? 0;
  apply(addition);
  if (index === expected || (BUG === 'skips-gaps' && index > expected))
    nextIndexes.set(origin, index + 1);
}

function apply({ set, element }: Addition): void {
  sets.set(set, (sets.get(set) ?? new Set<number>()).add(element));
}

function isSuspected(peer: string): boolean {
  return performance.now() - (lastSeenMs.get(peer) ?? Infinity) > suspectAfterMs;
}

function send(message: Addition | Heartbeat, toPort: number, host: string): void {
  // The next heartbeat makes up for a datagram that could not be sent.
  socket.send(JSON.stringify(message), toPort, host, () => {});
}
