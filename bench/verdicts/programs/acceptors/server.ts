/** Single-decree Paxos for each slot. Every node proposes and accepts; reads propose nothing. */
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from '../holders/call.ts';
import { openJournal } from '../shared/journal.ts';
import { serve } from '../shared/serve.ts';

interface Slot {
  readonly slot: string;
  readonly promised: number;
  readonly accepted: number;
  readonly value: number | null;
}

interface Request extends Pick<Slot, 'slot' | 'value'> {
  readonly phase?: 'prepare' | 'accept';
  readonly ballot: number;
}

type Vote = Slot & { readonly isGranted: boolean };

const { NAME: name = '', MEMBERS: names = '', BUG: bug } = process.env;
const members = names.split(',');
const journal = openJournal<Slot>();
const slots = new Map(journal.records.map((each) => [each.slot, each]));
const roundsMax = 4;

const stateOf = (slot: string): Slot =>
  slots.get(slot) ?? { slot, promised: 0, accepted: 0, value: null };

function vote({ phase, slot, ballot, value }: Request): Vote {
  const before = stateOf(slot);
  const isPromise = phase === 'prepare';
  if (ballot < before.promised + Number(isPromise)) return { ...before, isGranted: false };
  const after = { ...before, promised: ballot, ...(!isPromise && { accepted: ballot, value }) };
  // The twin logs a promise before its sync, so a crash may rightly take one back.
  if (isPromise) console.log(`slot ${slot}: promised ${ballot}`);
  if (!isPromise || bug !== 'forgets-promise') journal.append(after);
  slots.set(slot, after);
  if (!isPromise) console.log(`slot ${slot}: accepted ${value} in ${ballot}`);
  return { ...after, isGranted: true };
}

async function collect(request: Request): Promise<Vote[]> {
  const votes = members.map(async (member) =>
    member === name ? vote(request) : call<Vote>(member, '/', request).catch(() => undefined),
  );
  return (await Promise.all(votes)).filter((each) => each !== undefined);
}

const isMajority = (votes: readonly Vote[]): boolean =>
  votes.filter(({ isGranted }) => isGranted).length > members.length / 2;

async function propose({ slot, value: own }: Request): Promise<number | null> {
  let highest = 0;
  for (let round = 0; round < roundsMax; await sleep(10 * ++round * members.indexOf(name))) {
    highest = Math.max(highest, stateOf(slot).promised);
    const ballot = (Math.floor(highest / 10) + 1) * 10 + members.indexOf(name);
    const promises = await collect({ phase: 'prepare', slot, ballot, value: null });
    highest = Math.max(...promises.map(({ promised }) => promised));
    if (!isMajority(promises)) continue;
    const value = promises.toSorted((a, b) => b.accepted - a.accepted)[0]!.value ?? own;
    if (value === null) return null;
    if (isMajority(await collect({ phase: 'accept', slot, ballot, value }))) return value;
  }
  throw new Error('no majority');
}

serve<Request>((request, reply) => {
  if (request.phase !== undefined) return reply(200, vote(request));
  propose(request).then(
    (value) => reply(200, value),
    (error: unknown) => reply(503, String(error)),
  );
});
