import { describe, expect, test } from 'vitest';
import { nodeId } from '../../../src/core/model/ids.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { event, traceFrom } from '../trace.fixture.ts';
import { requestPipelineBugs } from './bugs.ts';
import { requestsInFlightAreBounded } from './invariants.ts';
import { requestPipeline, type MakeRequestPipeline } from './request-pipeline.ts';
import { tracedPipeline } from './traced-pipeline.ts';

/** A pipeline for two requests in flight. Each request has a name, and `log` has its outcome. */
function pipelineOfTwo(part: MakeRequestPipeline = requestPipeline) {
  const { env, simulation } = simulatedNode();
  const options = { peer: nodeId(2), inFlightMax: 2, replyMsMax: 100 };
  const pipeline = tracedPipeline<string>(env(), part, options);
  const log: string[] = [];
  const numbers: number[] = [];
  const send = (name: string): boolean =>
    pipeline.send((number) => numbers.push(number) > 0, {
      receive: (answer) => log.push(`${name}: ${answer}`),
      overdue: (number) => log.push(`${name} (${number}) is overdue`),
    });
  return { pipeline, send, numbers, log, simulation };
}

describe('a request pipeline', () => {
  test('matches replies by number, in whatever order they arrive', () => {
    const { pipeline, send, log } = pipelineOfTwo();
    send('a');
    send('b');
    pipeline.receive(2, 'to b');
    pipeline.receive(1, 'to a');
    expect(log).toEqual(['b: to b', 'a: to a']);
  });

  test('takes no more requests than its limit, until one gets its reply', () => {
    const { pipeline, send } = pipelineOfTwo();
    expect([send('a'), send('b'), send('c')]).toEqual([true, true, false]);
    expect(pipeline.hasRoom()).toBe(false);
    pipeline.receive(1, '');
    expect(send('c')).toBe(true);
  });

  test('gives a number to one request only, and ignores the reply to a cancelled one', () => {
    const { pipeline, send, numbers, log } = pipelineOfTwo();
    send('a');
    pipeline.cancel(1);
    send('b');
    pipeline.receive(1, 'to a');
    expect(numbers).toEqual([1, 2]);
    expect(log).toEqual([]);
  });

  test('a request that was not sent is not in flight', () => {
    const { pipeline } = pipelineOfTwo();
    const request = { receive: () => {}, overdue: () => {} };
    for (let n = 0; n < 3; n++) expect(pipeline.send(() => false, request)).toBe(false);
    expect(pipeline.hasRoom()).toBe(true);
  });

  test('says when a reply is overdue, and again after as long', async () => {
    const { pipeline, send, log, simulation } = pipelineOfTwo();
    send('a');
    await simulation.run(60);
    send('b');
    await simulation.run(60);
    expect(log).toEqual(['a (1) is overdue']);
    pipeline.cancel(2);
    await simulation.run(100);
    expect(log).toEqual(['a (1) is overdue', 'a (1) is overdue']);
  });
});

describe('planted bugs of a request pipeline', () => {
  test('match-by-arrival-order confuses replies after one was lost', () => {
    const { pipeline, send, log } = pipelineOfTwo(
      requestPipelineBugs['match-by-arrival-order'].part,
    );
    send('a');
    send('b');
    pipeline.receive(2, 'to b');
    expect(log).toEqual(['a: to b']);
  });

  test('cancelled-leaves-answer gives it to the next request', () => {
    const { pipeline, send, log } = pipelineOfTwo(
      requestPipelineBugs['cancelled-leaves-answer'].part,
    );
    send('a');
    pipeline.cancel(1);
    send('b');
    pipeline.receive(1, 'to a');
    pipeline.receive(1, 'to b');
    expect(log).toEqual(['b: to a']);
  });

  test.each([
    ['the correct part', requestPipeline, 'held'],
    ['unbounded-in-flight', requestPipelineBugs['unbounded-in-flight'].part, 'violated'],
  ] as const)('the trace of %s is judged: %s', (_, part, kind) => {
    const { send, simulation } = pipelineOfTwo(part);
    for (let n = 0; n < 9; n++) send('x');
    expect(simulation.trace.length).toBeLessThan(5);
    const trace = traceFrom(...simulation.trace);
    expect(requestsInFlightAreBounded.check(trace).kind).toBe(kind);
  });
});

describe('requests in flight are bounded', () => {
  const started = (node: string) => event(node, 'started', { incarnation: 1 });

  test('is vacuous if nodes sent nothing to each other, but not for a single node', () => {
    const judge = (...nodes: readonly string[]) =>
      requestsInFlightAreBounded.check(traceFrom(...nodes.map(started))).kind;
    expect(judge('n1', 'n2')).toBe('vacuous');
    expect(judge('n1')).toBe('held');
  });
});
