import { describe, expect, test } from 'vitest';
import { nodeIds } from '../../src/core/model/ids.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import type { RecordedEntry } from '../check-history.ts';
import { inputOf } from '../input.fixture.ts';
import { availability } from './checker.ts';
import { at, check, client, nemesis, phase, times, verdict } from './history.fixture.ts';

type Entries = readonly RecordedEntry[];

const served = (thread: number): Entries => [
  ...client(thread, 'write', 'ok'),
  ...client(thread, 'read', 'ok'),
];
const readsOnly = (thread: number, type: 'fail' | 'info', error: string): Entries => [
  ...client(thread, 'write', type, error),
  ...client(thread, 'read', 'ok'),
];

interface Run {
  readonly warmUp?: Entries;
  readonly calm?: Entries;
  readonly faulty?: Entries;
  readonly trials: readonly Entries[];
  readonly refusalsMayLast?: true;
}

const run = ({
  warmUp = [],
  calm = served(0),
  faulty = served(0),
  trials,
  ...more
}: Run): Entries => [
  ...warmUp,
  ...phase('load'),
  ...calm,
  ...nemesis('start', 'ok'),
  ...faulty,
  ...nemesis('stop', 'ok'),
  ...phase('heal'),
  ...phase('recover', { boundSeconds: 10, threads: 2, trials: true, ...more }),
  ...trials.flat(),
  ...phase('settle', { threads: 2 }),
];

describe('a kind of operation that worked', () => {
  test('has recovered when it succeeds again, after any failures', async () => {
    const trials = [readsOnly(0, 'fail', 'read-only'), served(0), served(1)];
    expect(await verdict(run({ trials }))).toBe('valid');
  });

  test.each([
    ['fail', 'read-only'],
    ['fail', 'no-leader'],
    ['info', 'timeout'],
  ] as const)(
    'has not if every attempt ends in %s %s, though reads succeed',
    async (type, error) => {
      const result = await check(
        run({ trials: [readsOnly(0, type, error), readsOnly(1, type, error)] }),
      );
      expect(result.verdict).toEqual({ verdict: 'invalid', kind: 'liveness' });
      expect(result.findings).toMatchObject([
        {
          type: 'not-recovered',
          summary: `no write succeeded for 2 of 2 clients within 10 s after healing: ${error} (clients 0, 1)`,
          entries: [15, 19],
        },
      ]);
    },
  );

  test('has not if one client gets errors for it, and is in doubt if that one is refused', async () => {
    const one = (type: 'fail' | 'info', error: string) =>
      verdict(run({ trials: [served(0), readsOnly(1, type, error)] }));
    expect(await one('info', 'unexpected: read-only')).toBe('invalid (liveness)');
    expect(await one('fail', 'read-only')).toBe('unknown (vacuous)');
  });

  test('is in doubt if the workload may come to refuse it for good', async () => {
    const trials = [readsOnly(0, 'fail', 'sold out'), readsOnly(1, 'fail', 'sold out')];
    expect(await verdict(run({ trials, refusalsMayLast: true }))).toBe('unknown (vacuous)');
  });

  test('is in doubt if it has failed since the first fault and no trial has it', async () => {
    const calm = [...served(0), ...client(0, 'refund', 'ok')];
    const refund = (type: 'ok' | 'info') => [...served(0), ...client(0, 'refund', type)];
    const trials = [served(0), served(1)];
    expect((await check(run({ calm, faulty: refund('info'), trials }))).summary).toContain(
      'no refund succeeded since the first fault began, and none was tried after healing',
    );
    expect(await verdict(run({ calm, faulty: refund('ok'), trials }))).toBe('valid');
  });
});

test('a kind that never worked is not asked for', async () => {
  const trials = [0, 1].map((thread) => served(thread).concat(client(thread, 'delete', 'info')));
  expect(await verdict(run({ trials }))).toBe('valid');
});

test('a client without any response has not recovered', async () => {
  const result = await check(
    run({ trials: [served(0), client(1, 'read', 'fail', 'not-connected')] }),
  );
  expect(result.summary).toContain('1 of 2 clients did not recover within 10 s');
});

describe('an error that the healthy system returns too', () => {
  test('excuses a client if the kind succeeds for another, whatever numbers it names', async () => {
    const calm = [...served(0), ...client(1, 'write', 'fail', 'key 3 is locked')];
    const refused = (thread: number) => readsOnly(thread, 'fail', 'key recovery is locked');
    expect(await verdict(run({ calm, trials: [served(0), refused(1)] }))).toBe('valid');
    expect(await verdict(run({ calm, trials: [refused(0), refused(1)] }))).toBe(
      'unknown (vacuous)',
    );
  });

  test('is not one with another code, or one from the warm-up', async () => {
    const trials = [served(0), readsOnly(1, 'fail', '503')];
    const calm = [...served(0), ...client(1, 'write', 'fail', '409')];
    expect(await verdict(run({ calm, trials }))).toBe('unknown (vacuous)');
    const warmUp = client(0, 'write', 'fail', '503');
    expect(await verdict(run({ warmUp, trials }))).toBe('unknown (vacuous)');
  });

  test('may be the exception of a replica, but not of a node that also served the kind', async () => {
    const replica = (thread: number, node: string) =>
      at(node, readsOnly(thread, 'info', 'unexpected: READONLY'));
    const trials = [replica(0, 'n1'), at('n2', served(1))];
    const calm = (node: string) => [...at('n1', served(0)), ...replica(1, node)];
    expect(await verdict(run({ calm: calm('n2'), trials }))).toBe('valid');
    expect(await verdict(run({ calm: calm('n1'), trials }))).toBe('invalid (liveness)');
  });
});

test('a lock that the warm-up took and the load never got is not held against the system', async () => {
  const blocked = (thread: number) => client(thread, 'acquire', 'info', 'aborted');
  const warmUp = client(0, 'acquire', 'ok');
  const trials = [blocked(0), blocked(1)];
  expect(await verdict(run({ warmUp, calm: blocked(1), faulty: blocked(1), trials }))).toBe(
    'unknown (vacuous)',
  );
  expect(await verdict(run({ warmUp, calm: [], faulty: blocked(1), trials }))).toBe(
    'invalid (liveness)',
  );
});

describe('timeouts after healing', () => {
  /** A success takes `okMs`, and a timeout 200 ms. */
  const timed = (entries: Entries, okMs: number): Entries => {
    let timeNs = 0;
    return entries.map((entry) => {
      timeNs += 1e6 * (entry.error === 'timeout' ? 200 : entry.type === 'ok' ? okMs : 0);
      return { ...entry, timeNs };
    });
  };
  const timeout = (thread: number) => client(thread, 'write', 'info', 'timeout');
  const trials = [served(0), timeout(1)];
  const calm = [...served(0), ...times(2, served(1)), ...timeout(1)];

  test('are blamed on the setting if healthy operations came close to it', async () => {
    expect(await check(timed(run({ calm, trials }), 150))).toMatchObject({
      verdict: { verdict: 'unknown', reason: 'undecided' },
      summary: expect.stringMatching(
        /^--operation-timeout-ms .* after 200 ms, .* took 150 ms/,
      ) as string,
      findings: [{ type: 'not-recovered', kind: 'note' }],
    });
  });

  test('are blamed on the system if those were fast', async () => {
    expect(await verdict(timed(run({ calm, trials }), 5))).toBe('invalid (liveness)');
  });

  test('are in doubt for a client that was never served in time', async () => {
    const far = [...served(0), ...timeout(1)];
    expect(await verdict(timed(run({ calm: far, trials }), 5))).toBe('unknown (undecided)');
  });

  test('excuse no other error', async () => {
    const down = [served(0), client(1, 'write', 'fail', 'not-connected')];
    expect(await verdict(timed(run({ calm, trials: down }), 150))).toBe('invalid (liveness)');
  });
});

describe('a service that refuses everything in the end', () => {
  const refused = (error: string) => [0, 1].flatMap((thread) => readsOnly(thread, 'fail', error));
  const ending = (error: string) => [...served(0), ...times(6, refused(error))];
  const runWith = (...trials: Entries[]) => run({ trials, refusalsMayLast: true });

  test('has sold out if conflicts took over without a fault', async () => {
    expect(await check(runWith(ending('HTTP 409')))).toMatchObject({
      verdict: { verdict: 'valid' },
      findings: [{ type: 'sold-out', kind: 'note' }],
    });
  });

  test.each([
    ['with another status', ending('HTTP 400')],
    ['since a fault', times(6, refused('HTTP 409'))],
    ['at one node', [...at('n1', served(0)), ...at('n2', times(6, refused('HTTP 409')))]],
  ])('may be stuck if it does so %s', async (_, trials) => {
    expect(await verdict(runWith(trials))).toBe('unknown (vacuous)');
  });

  test('may lose the last request, but not many', async () => {
    const lost = client(1, 'write', 'info', 'connection-lost');
    expect(await verdict(runWith(ending('HTTP 409'), lost))).toBe('valid');
    expect(await verdict(runWith(ending('HTTP 409'), times(3, lost)))).toBe('invalid (liveness)');
  });
});

test.each([
  ['timeout', 'served', 'unknown (undecided)'],
  ['timeout', 'not served', 'invalid (liveness)'],
  ['HTTP 500', 'served', 'invalid (liveness)'],
])('%s until the bound, and a single client %s later, is %s', async (error, later, expected) => {
  const timeout = readsOnly(1, 'info', 'timeout');
  const alone = later === 'served' ? served(1) : timeout;
  const trials = [readsOnly(0, 'info', error), timeout, phase('draining', { threads: [1] }), alone];
  expect(await verdict(run({ trials }))).toBe(expected);
});

const leads = (node: number): Entries => at(`n${node}`, served(node - 1));
const refuses = (node: number, error = 'no-leader'): Entries =>
  at(
    `n${node}`,
    ['write', 'read'].flatMap((f) => client(node - 1, f, 'fail', error)),
  );

describe('a node that returns no-leader after healing', () => {
  const leaderOnly = { calm: [...leads(1), ...refuses(2)], faulty: leads(1) };

  test('is a follower if healthy followers did so too, whichever node leads', async () => {
    const result = await check(run({ ...leaderOnly, trials: [refuses(1), leads(2)] }));
    expect(result.verdict.verdict).toBe('valid');
    expect(result.findings).toMatchObject([{ type: 'clients-stay-at-followers', warning: true }]);
  });

  const both = [...leads(1), ...leads(2)];
  test.each([
    ['no node leads', { trials: [refuses(1), refuses(2)] }],
    ['it also stops responding', { trials: [leads(1), refuses(2), refuses(2, 'not-connected')] }],
    ['healthy followers served clients', { calm: both }],
    ['it only joined late', { faulty: times(3, both) }],
    ['two other nodes served clients', { calm: [...leads(3), ...times(9, leaderOnly.calm)] }],
  ])('has not recovered if %s', async (_, changes) => {
    const entries = run({ ...leaderOnly, trials: [leads(1), refuses(2)], ...changes });
    expect(await verdict(entries)).toBe('invalid (liveness)');
  });

  test('proves nothing if no client was at the node that may lead', async () => {
    const entries = run({ ...leaderOnly, trials: [refuses(1), refuses(2)] });
    const result = await availability.check(inputOf(entries, nodeIds(3)), defaultBudget);
    expect(result.verdict.verdict).toBe('unknown');
    expect(result.summary).toMatch(/no client tried n3.*not-leader/);
  });
});

describe('followers that refuse everything with a plain error', () => {
  const refused = (thread: number, message: string): Entries => [
    ...client(thread, 'write', 'info', `unexpected: ${message}`),
    ...client(thread, 'read', 'fail', `read-unanswered: ${message}`),
  ];
  const notLeader = 'not the leader (at a follower)';
  const leaderOnly = (message: string): Entries => [
    ...at('n1', served(0)),
    ...at('n2', refused(1, message)),
  ];
  const judged = (calm: Entries, after: Entries) =>
    verdict(run({ calm, faulty: calm, trials: [after] }));

  test('have recovered if it says so, and leave that open otherwise', async () => {
    expect(await judged(leaderOnly(notLeader), leaderOnly(notLeader))).toBe('valid');
    expect(await judged(leaderOnly('HTTP 503'), leaderOnly('HTTP 503'))).toMatch(/^unknown/);
  });

  test.each([notLeader, 'HTTP 503'])('have not if no node leads: %s', async (message) => {
    const leaderless = [...at('n1', refused(0, message)), ...at('n2', refused(1, message))];
    expect(await judged(leaderOnly(message), leaderless)).toMatch(/^invalid/);
  });

  test.each([notLeader, 'HTTP 503'])('have not if they served before: %s', async (message) => {
    const forwarding = [...at('n1', served(0)), ...at('n2', served(1))];
    expect(await judged(forwarding, leaderOnly(message))).toMatch(/^invalid/);
  });
});
