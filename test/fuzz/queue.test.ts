/** Damaged URLs, and damaged messages in both directions of a queue: each gets one sentence. */
import { test } from 'vitest';
import { z } from 'zod';
import { queueAddress } from '../../src/campaign/queue/address.ts';
import { checkedBatch, offerSchema, parseJobResult } from '../../src/campaign/queue/messages.ts';
import { parseJson } from '../../src/store/read-json.ts';
import { campaignOf, rowWith } from '../support/campaign.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz, told } from './fuzzing.ts';

const campaign = campaignOf({ seeds: 3 });
const offer = JSON.stringify({ build: '1', files: { a: '1' }, campaign, lostSeconds: 30 });
const answer = JSON.stringify({ worker: 'w', made: [{ row: rowWith() }] });

test.each<[string, string, (text: string) => unknown]>([
  ['a URL', 'rediss://ci:a%2Fb@queue:6380/2', queueAddress],
  ['an offer', offer, (text) => parseJson(text, offerSchema, 'it')],
  ['a batch', '[0,1,2]', (text) => checkedBatch(parseJson(text, z.unknown(), 'it'), campaign)],
  ['an answer', answer, (text) => parseJobResult(text, [0, 1], campaign)],
])('%s', async (_, whole, read) => {
  await fuzz(300, [damage], async (done: Damage) => {
    const text = damaged(whole, done);
    await told(() => read(text), text);
  });
});
