import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import { roleIn } from '../../test/support/sole-role.ts';
import type { Env } from '../sdk/env.ts';
import { listenOnNodePort } from '../kit/listen.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import type { Frame } from '../sdk/network.ts';
import { openSession } from './session.ts';
import { replicatedLog } from './system.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];
const never = new AbortController().signal;

/** A session with a node that always gives this reply, and the requests that it received. */
async function sessionAnswered(answer: object) {
  const asked: Frame[] = [];
  const program = (env: Env): Promise<void> =>
    listenOnNodePort(env, 1, {
      status: () => ({ node: n1, role: 'member', leader: undefined, generation: 0 }),
      accept(connection, first) {
        const frame = (one: Frame): void => {
          asked.push(one);
          connection.send({
            kind: 'answer',
            id: (one as Frame & { id: number }).id,
            ...answer,
          } as Frame);
        };
        frame(first);
        return { frame, closed: () => {} };
      },
    });
  const settings = { members: [n1], bugs: [], options: {} };
  const simulation = new Simulation({ seed: 1, program, settings });
  simulation.start(n1);
  await simulation.run(10);
  const open = () => simulation.settle(openSession(simulation.clientEnv(n1), 'c'), 1000);
  return { simulation, session: await open(), open, asked };
}

describe('a session', () => {
  test('names itself by its connection, and counts its requests', async () => {
    const { simulation, session, open, asked } = await sessionAnswered({ ok: true, value: null });
    const again = await open();
    for (const one of [session, session, again])
      await simulation.settle(one.put('a', 1, never), 1000);
    expect(asked).toMatchObject([
      { client: 'c@n1.1.1', id: 1 },
      { client: 'c@n1.1.1', id: 2 },
      { client: 'c@n1.1.2', id: 1 },
    ]);
  });

  test('does not mistake the reply to another call for the value of a key', async () => {
    const { simulation, session } = await sessionAnswered({ ok: true, value: false });
    const reading = simulation.settle(session.get('a', never), 1000);
    await expect(reading).rejects.toMatchObject({ code: 'bad-answer' });
  });

  test.each([
    ['that is done', { ok: true, value: true }, true],
    ['that found another value', { ok: true, value: false }, false],
    ['that is answered before it was decided', { ok: true, value: null }, true],
  ])('returns the result of a compare-and-set %s', async (_, answer, expected) => {
    const { simulation, session } = await sessionAnswered(answer);
    expect(await simulation.settle(session['compare-and-set']('a', 1, 2, never), 1000)).toBe(
      expected,
    );
  });

  test.each([
    ['a code of the registry', { ok: false, code: 'queue-full' }, 'queue-full'],
    ['a code that is not in the registry', { ok: false, code: 'odd' }, 'bad-answer'],
    ['an answer without a code', {}, 'bad-answer'],
  ])('throws for %s', async (_, answer, code) => {
    const { simulation, session } = await sessionAnswered(answer);
    const putting = simulation.settle(session.put('a', 1, never), 1000);
    await expect(putting).rejects.toMatchObject({ code });
  });
});

describe('a cluster is settled', () => {
  const leads = { node: n1, role: 'leader', leader: n1, generation: 2 } as const;
  const follows = { node: n2, role: 'follower', leader: n1, generation: 2 } as const;

  test('when all respond and know the one leader', () => {
    expect(roleIn(replicatedLog).settled([leads, follows], 2)).toBe(true);
  });

  test.each([
    ['one does not answer', [leads]],
    ['nobody leads', [follows, { ...follows, node: n1 }]],
    ['two lead', [leads, { ...leads, node: n2, leader: n2 }]],
    ['one knows no leader', [leads, { ...follows, leader: undefined }]],
    ['one is behind', [leads, { ...follows, generation: 1 }]],
  ])('and not when %s', (_, statuses) => {
    expect(roleIn(replicatedLog).settled(statuses, 2)).toBe(false);
  });
});
