import { describe, expect, test } from 'vitest';
import { rootCauseOf } from './errors.ts';

describe('the root cause of an error', () => {
  test.each([
    ['of one within another', new Error('fetch failed', { cause: new Error('no route') })],
    ['of several attempts', new AggregateError([new Error('no route'), new Error('late')])],
    ['of attempts that have a message', new AggregateError([new Error('no route')], 'all failed')],
    [
      'of attempts within another',
      new Error('x', { cause: new AggregateError(['no route'], 'y') }),
    ],
    ['that is a text', new Error('fetch failed', { cause: 'no route' })],
  ])('%s', (_, thrown) => {
    expect(rootCauseOf(thrown)).toBe('no route');
  });

  test('prefers the message to a cause that is a driver object', () => {
    expect(rootCauseOf(new Error('no primary', { cause: { servers: {} } }))).toBe('no primary');
    expect(rootCauseOf(new AggregateError([], 'nothing was tried'))).toBe('nothing was tried');
  });
});
