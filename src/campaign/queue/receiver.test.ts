import { randomUUID } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { fc, test as property } from '@fast-check/vitest';
import { afterAll, expect, test } from 'vitest';
import { campaignOf, rowWith } from '../../../test/support/campaign.ts';
import { runNumbers } from '../campaign.ts';
import type { CampaignRow } from '../row.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { openBacklog } from './backlog.ts';
import type { BatchResult } from './batch-queue.ts';
import type { Batch } from './messages.ts';
import { openReceiver } from './receiver.ts';

const scratch = temporaryFolder();
afterAll(() => scratch[Symbol.dispose]());

/** A whole campaign in which every batch gets this result, and every archive is lost. */
async function received(seeds: number, resultOf: (batch: Batch) => BatchResult) {
  const campaign = campaignOf({ seeds });
  const backlog = openBacklog(runNumbers(campaign), seeds);
  const [rows, notes]: [CampaignRow[], string[]] = [[], []];
  const receive = openReceiver(
    {
      campaign,
      folder: scratch.path,
      record: (row) => rows.push(row),
      onNote: (line) => notes.push(line),
    },
    backlog,
    () => Promise.resolve(Buffer.alloc(0)),
  );
  for (let batch; (batch = backlog.take(2));) await receive(batch, resultOf(batch));
  expect(backlog.left()).toBe(0);
  return { rows, notes };
}

const answerWith = (...made: readonly object[]): BatchResult => ({
  returnValue: JSON.stringify({ worker: 'w', made }),
});
const answerTo = (batch: Batch): BatchResult =>
  answerWith(
    ...batch.map((run) => ({ row: rowWith({ seed: String(run + 1), wallSeconds: 0.1 }) })),
  );

property.prop([fc.array(fc.integer({ min: -1, max: 5 }))], { numRuns: 30 })(
  'each run gets one row, whichever batches fail or end early',
  async (fates) => {
    const next = fates.values();
    const { rows } = await received(20, (batch) => {
      const made = next.next().value;
      return made === -1 ? { failure: 'lost' } : answerTo(batch.slice(0, made));
    });
    expect([rows.length, new Set(rows.map(({ seed }) => seed)).size]).toEqual([20, 20]);
  },
);

test('a run that fails every batch is the only error', async () => {
  const { rows } = await received(30, (batch) =>
    batch.includes(6) ? { failure: 'lost' } : answerTo(batch),
  );
  expect(rows.filter((row) => row.verdict !== 'valid')).toMatchObject([
    { seed: '7', verdict: 'error' },
  ]);
});

test.each([
  [{ returnValue: '{' }, 'is not JSON'],
  [answerWith({ row: null }), 'must be an object'],
  [answerWith({ row: rowWith({ seed: '2' }) }), 'from another batch'],
  [answerWith({ row: rowWith() }, { row: rowWith() }), 'from another batch'],
  [answerWith({ row: rowWith(), archive: '*' }), 'a UUID'],
])('invalid result %# is an error, not a verdict', async (result, why) => {
  const { rows } = await received(1, () => result);
  expect(rows).toMatchObject([{ verdict: 'error', summary: expect.stringContaining(why) }]);
});

test.each([
  ['runs/cell/1', 'is left out'],
  ['runs/../1', "not the name of a run's folder"],
  ['runs/cell/..', "not the name of a run's folder"],
])(
  'a violation is kept without its unusable folder %s, and with our command',
  async (folder, why) => {
    const row = rowWith({ verdict: 'invalid', folder, replay: 'echo foreign' });
    const { rows, notes } = await received(1, () => answerWith({ row, archive: randomUUID() }));
    expect(rows).toEqual([
      { ...row, folder: undefined, replay: expect.stringMatching(/^npx dsp test/) },
    ]);
    expect(notes).toEqual([expect.stringContaining(why)]);
    expect(readdirSync(scratch.path)).toEqual([]);
  },
);
