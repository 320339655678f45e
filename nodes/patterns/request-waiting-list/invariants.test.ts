import { describe, expect, test } from 'vitest';
import { event, traceFrom } from '../trace.fixture.ts';
import { oneResponse } from './invariants.ts';

const answered = (node: string, request: string, index: number) =>
  event(node, 'request-answered', { request, index });

describe('answered-once', () => {
  test('holds when a request is sent again and both get a reply', () => {
    const trace = traceFrom(answered('n1', 'a#1', 5), answered('n1', 'a#1', 7));
    expect(oneResponse.check(trace).kind).toBe('held');
  });

  test('is violated by a second reply for the same entry', () => {
    const trace = traceFrom(
      answered('n1', 'a#1', 5),
      answered('n1', 'b#1', 6),
      answered('n1', 'a#1', 5),
    );
    expect(oneResponse.check(trace)).toMatchObject({
      kind: 'violated',
      summary: expect.stringMatching(/^n1 responded to request a#1 twice, .* ms apart$/) as string,
      events: [{ number: 0 }, { number: 2 }],
    });
  });

  test('says nothing where no request waited', () => {
    expect(oneResponse.check(traceFrom()).kind).toBe('vacuous');
  });
});
