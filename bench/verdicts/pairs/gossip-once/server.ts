/** Replicated sets. A node sends each set that has changed to its peers, with all its elements. */
import { setTimeout } from 'node:timers/promises';
import { call } from '../../programs/shared/client.ts';
import { openJournal } from '../../programs/shared/journal.ts';
import { serve } from '../../programs/shared/serve.ts';

type Additions = Readonly<Record<string, readonly number[]>>;

const { BUG, PEERS = '' } = process.env;
const roundMs = 50;
const timeoutMs = 2000;

const journal = openJournal<Additions>();
const sets = new Map<string, ReadonlySet<number>>();
const unsentByPeer = new Map(PEERS.split(',').map((peer) => [peer, new Set<string>()]));

for (const additions of journal.records) merge(additions);
for (const [peer, unsent] of unsentByPeer) void gossipWith(peer, unsent);

serve<{ set: string } | { additions: Additions }>((request, reply) => {
  if ('set' in request) return reply(200, elementsOf(request.set));
  if (merge(request.additions)) journal.append(request.additions);
  reply(200, null);
});

function elementsOf(name: string): number[] {
  return [...(sets.get(name) ?? [])];
}

/** Returns whether any set has grown. */
function merge(additions: Additions): boolean {
  const grown = Object.entries(additions).filter(([name, elements]) =>
    elements.some((element) => sets.get(name)?.has(element) !== true),
  );
  for (const [name, elements] of grown) {
    sets.set(name, new Set([...elementsOf(name), ...elements]));
    for (const unsent of unsentByPeer.values()) unsent.add(name);
  }
  return grown.length > 0;
}

async function gossipWith(host: string, unsent: Set<string>): Promise<never> {
  for (;;) {
    await setTimeout(roundMs);
    const names = [...unsent];
    if (names.length === 0) continue;
    unsent.clear();
    const additions = Object.fromEntries(names.map((name) => [name, elementsOf(name)]));
    try {
      await call({ host, port: 8080 }, { additions }, AbortSignal.timeout(timeoutMs));
    } catch {
      if (BUG !== 'sends-once') for (const name of names) unsent.add(name);
    }
  }
}
