import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import { NodeConnection } from './node-connection.ts';
import type { Env } from '../sdk/env.ts';
import { listenOnNodePort } from './listen.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import type { Frame } from '../sdk/network.ts';

const [n1] = nodeIds(1) as [NodeId];
const never = new AbortController().signal;

/** A node that replies to every request except `silence`, and disconnects at `leave`. */
function nodeThatAnswers() {
  const program = (env: Env): Promise<void> =>
    listenOnNodePort(env, 7, {
      status: () => ({ node: n1, role: 'member', leader: undefined, generation: 3 }),
      accept(connection, first) {
        const frame = (one: Frame): void => {
          if (one.kind === 'leave') connection.close();
          else if (one.kind !== 'silence') connection.send({ ...one, kind: 'answer' });
        };
        if (first.kind === 'stranger') return undefined;
        frame(first);
        return { frame, closed: () => {} };
      },
    });
  const settings = { members: [n1], bugs: [], options: {} };
  const simulation = new Simulation({ seed: 1, program, settings });
  simulation.start(n1);
  const open = () => simulation.settle(NodeConnection.open(simulation.clientEnv(n1), 1000), 5000);
  return { simulation, open };
}

const question = (id: number, kind = 'question') => ({ kind, id });

describe('a connection to a node', () => {
  test('begins with the welcome, which names node, incarnation and connection', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    const { welcome } = await open();
    expect(welcome).toEqual({ kind: 'welcome', node: n1, incarnation: 7, connection: 1 });
    expect((await open()).welcome.connection).toBe(2);
  });

  test('responses are matched to their requests', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    const talk = await open();
    const asked = [3, 1, 2].map((id) => talk.request(id, question(id), never));
    const answers = await simulation.settle(Promise.all(asked), 1000);
    expect(answers.map(({ id }) => id)).toEqual([3, 1, 2]);
  });

  test('a node that is not there is not connected, which is definite', async () => {
    const { simulation, open } = nodeThatAnswers();
    simulation.kill(n1);
    await expect(open()).rejects.toMatchObject({ code: 'not-connected', message: 'refused' });
  });

  test('a node that does not greet in time is not connected', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    simulation.pause(n1);
    await expect(open()).rejects.toMatchObject({ code: 'not-connected' });
  });

  test('a connection that ends loses the questions that are open', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    const talk = await open();
    const asked = [
      talk.request(1, question(1, 'silence'), never),
      talk.request(2, question(2, 'leave'), never),
    ];
    const ends = await simulation.settle(Promise.allSettled(asked), 1000);
    expect(ends).toMatchObject([
      { status: 'rejected', reason: { code: 'connection-lost' } },
      { status: 'rejected', reason: { code: 'connection-lost' } },
    ]);
    expect(talk.isOpen).toBe(false);
  });

  test('what is asked after the end was not sent', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    const talk = await open();
    talk.close();
    await expect(talk.request(1, question(1), never)).rejects.toMatchObject({ code: 'not-sent' });
  });

  test('an aborted request ignores its late response', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    const talk = await open();
    const abort = new AbortController();
    const asked = talk.request(1, question(1), abort.signal);
    abort.abort();
    await expect(asked).rejects.toMatchObject({ code: 'aborted' });
    await expect(talk.request(2, question(2), abort.signal)).rejects.toMatchObject({
      code: 'not-sent',
    });
    await simulation.run(100);
    expect(talk.isOpen).toBe(true);
  });

  test('a connection that begins with nothing that the node knows is closed', async () => {
    const { simulation, open } = nodeThatAnswers();
    await simulation.run(10);
    const talk = await open();
    const asked = simulation.settle(talk.request(1, question(1, 'stranger'), never), 1000);
    await expect(asked).rejects.toMatchObject({ code: 'connection-lost' });
  });
});

describe('a listening node', () => {
  test('responds to probes and status requests on any connection', async () => {
    const { simulation } = nodeThatAnswers();
    await simulation.run(10);
    const frames: Frame[] = [];
    const connection = simulation.clientEnv(n1).dial({
      opened: () => {
        for (const kind of ['probe', 'question', 'status', 'probe']) connection.send({ kind });
      },
      frame: (frame) => frames.push(frame),
      closed: () => frames.push({ kind: 'closed' }),
    });
    await simulation.run(10);
    expect(frames.map(({ kind }) => kind)).toEqual([
      'welcome',
      'probe-answer',
      'answer',
      'status-answer',
      'probe-answer',
    ]);
    expect(frames[3]).toMatchObject({ status: { role: 'member', generation: 3 } });
  });
});
