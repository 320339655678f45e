import { describe, expect, test } from 'vitest';
import type { Census, RecordedEffect, LocationCensus } from '../../src/core/model/effects.ts';
import { calmIds, holding, SweepHistory, table } from './sweep.fixture.ts';

type Location = Omit<LocationCensus, 'changes'>;

const orders = table('orders');
const shipments = table('shipments');
const charges = { kind: 'call', server: 'bank', label: 'POST /charges' } as const;
const mails = { kind: 'mail', server: 'mail', label: '' } as const;

/** A calm step in which every order has these effects, and the start of a step with a fault. */
const learned = (
  locations: readonly Location[],
  effect: Partial<RecordedEffect> = {},
): SweepHistory =>
  new SweepHistory()
    .perform(calmIds)
    .census(locations.map((location) => holding(location, calmIds, effect)))
    .step('kill:api');

describe('half done', () => {
  const lacksShipment = (
    type: 'ok' | 'info' | 'fail',
    more?: Partial<Census>,
    location: Location = shipments,
  ) =>
    learned([orders, location])
      .perform([200, 201], { type })
      .settle([holding(orders, [200, 201]), holding(location, [])], more);

  test('an unknown outcome does not excuse it, and the finding counts the actions', async () => {
    expect((await lacksShipment('info').check()).findings[0]).toMatchObject({
      type: 'half-done',
      kind: 'safety',
      step: 'kill:api',
      title: 'order shipments',
      summary:
        '2 order actions are half done after 20 s: order 200 has a row in orders, but no row in shipments',
    });
  });

  test('all effects pass, and so does none after an error', async () => {
    const history = learned([orders, shipments]).perform([200]).perform([201], { type: 'info' });
    const all = [holding(orders, [200]), holding(shipments, [200])];
    expect(await history.settle(all).grade()).toBe('valid');
  });

  test('none after a success is lost, unless the result reports an error', async () => {
    const lost = await learned([orders]).perform([200]).settle([]).check();
    expect(lost.findings[0]).toMatchObject({ type: 'acknowledged-but-lost', title: 'order' });
    const declined = learned([orders]).perform([200], { result: { error: 'busy' } });
    expect(await declined.settle([]).grade()).toBe('valid');
  });

  test('an effect may arrive until the bound, and the verdict waits for that', async () => {
    const history = learned([orders, shipments])
      .perform([200])
      .census([holding(orders, [200])]);
    expect(await history.wait(19).census([]).grade()).toBe('unknown');
    expect(await history.census([holding(shipments, [200])]).grade()).toBe('valid');
  });

  test('a backlog that still shrinks is not lost', async () => {
    const history = learned([orders, shipments]).perform([200, 201]);
    history.census([holding(orders, [200, 201])]).wait(21);
    expect(await history.census([holding(shipments, [200])]).grade()).toBe('unknown');
    expect(await history.wait(6).census([]).grade()).toBe('invalid');
  });

  test.each<[string, Partial<Census>, Location]>([
    ['a job waits', { waiting: [200, 201].map((id) => ({ id, where: 'jobs' })) }, shipments],
    ['the link is a guess', {}, { ...shipments, isGuess: true }],
    ['the service deletes such rows', {}, { ...shipments, isOptional: true }],
  ])('is a warning that says so if %s', async (_, more, location) => {
    const { verdict, findings } = await lacksShipment('ok', more, location).check();
    expect(verdict.verdict).toBe('valid');
    expect(findings[0]!.summary).toContain('this is a guess, because');
  });

  test('an effect is not required if dsp saw only a part of its traffic, and the run says so', async () => {
    const { findings } = await lacksShipment('ok', {}, { ...charges, isPartial: true }).check();
    expect(findings.some(({ warning }) => warning)).toBe(false);
    expect(findings.map(({ summary }) => summary).join()).toContain('only a part');
  });

  test('a refusal is left to once, and a retry may finish an idempotent action', async () => {
    expect(await lacksShipment('fail').grade()).toBe('valid');
    expect(await lacksShipment('info').grade({ idempotent: ['order'] })).toBe('warning');
    expect(await lacksShipment('ok').grade({ idempotent: ['order'] })).toBe('invalid');
  });

  test('an action of two writing requests may stop between them', async () => {
    const requests = ['POST /carts → 201', 'POST /orders → 201'];
    const history = new SweepHistory()
      .perform(calmIds, { requests })
      .census([holding(orders, calmIds), holding(shipments, calmIds)])
      .step('kill:api')
      .perform([200], { type: 'info', requests: [requests[0]!, 'POST /orders → reset'] });
    const { verdict, findings } = await history.settle([holding(orders, [200])]).check();
    expect(verdict.verdict).toBe('valid');
    expect(findings.map(({ summary }) => summary).join()).toContain('not one writing request');
  });

  test('rows that disappear in a crash of their server are lost, unless it deletes some', async () => {
    const emptied = (location: Location) =>
      learned([orders])
        .step('kill:db')
        .settle([holding(location, calmIds, { count: 0 })]);
    expect((await emptied(orders).check()).findings[0]).toMatchObject({
      type: 'acknowledged-but-lost',
      step: 'kill:db',
      details: { affected: calmIds.length },
    });
    expect(await emptied({ ...orders, hasDeletes: true }).grade()).toBe('valid');
  });

  test.each<[Partial<Census>, Location, string]>([
    [{ withTwins: [110] }, shipments, 'invalid'],
    [{}, shipments, 'warning'],
    [{ withTwins: [110] }, { ...shipments, isUpdated: true }, 'warning'],
  ])('a row that one calm action lacks, with %j in %j, is %s', async (more, location, grade) => {
    const others = calmIds.filter((id) => id !== 110);
    const census = [holding(orders, calmIds), holding(location, others)];
    expect(await new SweepHistory().perform(calmIds).settle(census, more).grade()).toBe(grade);
  });

  test('a state that the calm actions left only later is not required in time', async () => {
    const fresh = { state: { status: "'held'" }, passing: ['status'] };
    const expired = holding(orders, calmIds, { state: { status: "'expired'" } });
    const history = learned([orders], fresh).census([expired]).perform([200]);
    expect(await history.settle([holding(orders, [200], fresh)]).grade()).toBe('warning');
  });

  test('one side of a transfer is too few, and a refund is not half done', async () => {
    const sums = { kind: 'update', server: 'db', label: 'accounts.balance' } as const;
    const oneSide = learned([sums], { count: 2 }).perform([200], { type: 'info' });
    expect((await oneSide.settle([holding(sums, [200])]).check()).summary).toContain(
      'has an update of accounts.balance, but not 2 updates of accounts.balance',
    );
    const refunded = learned([sums, orders]).perform([200], { type: 'info' });
    expect(await refunded.settle([holding(sums, [200], { count: 2 })]).grade()).toBe('warning');
  });

  test('an effect that the service cleans up is not required', async () => {
    const history = learned([orders, shipments]).perform([200]);
    const cleaned = holding(shipments, [101], { count: 0 });
    expect(await history.settle([holding(orders, [200]), cleaned]).grade()).toBe('warning');
  });

  test.each<[string, 'ok' | 'info', LocationCensus[], string]>([
    ['was never made', 'ok', [holding(orders, [200])], 'invalid'],
    [
      'failed',
      'ok',
      [holding(orders, [200]), holding(charges, [200], { count: 0, failed: 1 })],
      'invalid',
    ],
    [
      'got no response',
      'ok',
      [holding(orders, [200]), holding(charges, [200], { count: 0, unconfirmed: 1 })],
      'valid',
    ],
    ['is all that happened, and has a key', 'info', [holding(charges, [200])], 'warning'],
    [
      'is all that happened, and has made an object',
      'info',
      [holding(charges, [200], { receipt: 'acted' })],
      'invalid',
    ],
    [
      'is all that happened, and may be a query',
      'info',
      [holding(charges, [200], { receipt: 'unclear' })],
      'unknown',
    ],
  ])('grades a call that %s', async (_, type, locations, grade) => {
    const history = learned([orders, charges]).perform([200], { type });
    expect(await history.settle(locations).grade()).toBe(grade);
  });

  test.each<[string, Partial<RecordedEffect>, string]>([
    ['that nothing looks for', { state: { status: "'new'" }, passing: ['status'] }, 'invalid'],
    [
      'that a poll looks for',
      { state: { status: "'new'" }, passing: ['status'], sought: ['status'] },
      'warning',
    ],
    ['that is final', { state: { status: "'cancelled'" } }, 'valid'],
  ])('grades a row that is left in a state %s', async (_, effect, grade) => {
    const history = learned([orders], { state: { status: "'paid'" } }).perform([200]);
    expect(await history.settle([holding(orders, [200], effect)]).grade()).toBe(grade);
  });
});

describe('done twice', () => {
  const twice = { count: 2, hasCopies: true } as const;

  test.each<[string, Location, Partial<RecordedEffect>, string]>([
    ['equal rows', orders, twice, 'invalid'],
    ['different rows', orders, { count: 2 }, 'valid'],
    ['equal rows of a queue', { ...orders, isQueue: true }, twice, 'valid'],
    ['calls that each made an object', charges, { ...twice, hasTwoResults: true }, 'invalid'],
    ['calls with one response', charges, twice, 'warning'],
    ['calls with empty responses', charges, { ...twice, hasUnclearResults: true }, 'unknown'],
    ['mails', mails, twice, 'warning'],
  ])('grades two %s after a fault', async (_, location, effect, grade) => {
    const history = learned([location]).perform([200]);
    expect(await history.census([holding(location, [200], effect)]).grade()).toBe(grade);
  });

  test('leaves a call with empty responses to `once`, unless that may count a row', async () => {
    const repeated = holding(charges, [200], { ...twice, hasUnclearResults: true });
    const alone = learned([charges]).once().perform([200]);
    expect(await alone.census([repeated]).grade()).toBe('warning');
    const withRow = learned([orders, charges]).once().perform([200]);
    expect(await withRow.census([holding(orders, [200]), repeated]).grade()).toBe('unknown');
  });

  test.each<[string, Location, Partial<RecordedEffect>, string]>([
    ['rows from two instances', orders, { ...twice, hasTwoSenders: true }, 'invalid'],
    ['rows from one instance', orders, twice, 'valid'],
    ['mails', mails, twice, 'invalid'],
  ])('grades two %s for every action without a fault', async (_, location, effect, grade) => {
    const history = new SweepHistory().perform(calmIds);
    expect(await history.census([holding(location, calmIds, effect)]).grade()).toBe(grade);
  });

  test('an id that is also a key is not judged', async () => {
    const history = learned([orders]).perform([200], { key: 200 });
    expect(await history.census([holding(orders, [200], twice)]).grade()).toBe('valid');
  });
});

describe('stale reads', () => {
  const notFound = (status: number, stored: readonly number[], namesOwnRow?: true) =>
    learned([orders])
      .perform([200], {
        type: 'info',
        requests: [`POST /orders → ${status}`, 'GET /orders/200 → 404'],
      })
      .census([holding(orders, stored)], {
        reads: [{ id: 200, servers: ['replica'], ...(namesOwnRow && { namesOwnRow }) }],
      });

  test('a 404 for a stored row is counted by step, with the server that was read', async () => {
    expect((await notFound(201, [200], true).check()).findings[0]).toMatchObject({
      kind: 'safety',
      step: 'kill:api',
      summary:
        '1 order action is stale: order 200 was acknowledged, and then got GET /orders/200 → 404, read from replica',
    });
  });

  test('a 202 and a deleted row are not stale, and another path is a guess', async () => {
    expect(await notFound(202, [200], true).grade()).toBe('valid');
    expect(await notFound(201, [], true).grade()).toBe('valid');
    expect(await notFound(201, [200]).grade()).toBe('warning');
  });

  const show = (result: unknown) => ({ f: 'show', requests: ['GET /last → 200'], result });
  function withReads(resultOf: (id: number) => unknown = (id) => id): SweepHistory {
    const history = new SweepHistory();
    for (const id of calmIds) history.perform([id]).perform([id + 400], show(resultOf(id)));
    return history.census([]).step('kill:cache').perform([200]);
  }

  test.each([
    ['invalid', 130],
    ['warning', 200],
  ])('an old value is %s if the read after the bound shows %i', async (grade, shown) => {
    const history = withReads().perform([600], show(130)).census([]).wait(21);
    expect(await history.perform([601], show(shown)).census([]).grade()).toBe(grade);
  });

  test('a read that is not current without a fault is not judged', async () => {
    expect(
      await withReads(() => 101)
        .perform([600], show(101))
        .settle([])
        .grade(),
    ).toBe('valid');
  });

  test('a full page need not show the last write', async () => {
    const upTo = (last: number) => calmIds.filter((id) => id <= last);
    expect(await withReads(upTo).perform([600], show(calmIds)).settle([]).grade()).toBe('valid');
  });
});

test('lists an effect that only some actions have as not tested', async () => {
  const census = [holding(orders, calmIds), holding(shipments, calmIds.slice(0, 15))];
  const { verdict, findings } = await new SweepHistory().perform(calmIds).settle(census).check();
  expect(verdict.verdict).toBe('valid');
  expect(findings.map(({ summary }) => summary)).toContain(
    'what only some order actions have without a fault: a row in shipments (50 %)',
  );
});

test('says what it checked, and is unknown only if nothing else checks the workload', async () => {
  const summaries = (await learned([orders, charges]).check()).findings.map(
    ({ summary }) => summary,
  );
  expect(summaries[0]).toBe(
    'each order leaves a row in orders and a call of POST /charges at bank exactly once, or nothing if it fails',
  );
  expect(await learned([]).grade({ isOnlyCheck: true })).toBe('unknown');
  expect(await learned([]).grade()).toBe('valid');
  const unread = learned([orders]).census([], { problem: 'a database could not be read' });
  expect(await unread.grade({ isOnlyCheck: true })).toBe('unknown');
});
