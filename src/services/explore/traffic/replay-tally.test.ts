import { expect, test } from 'vitest';
import { ReplayTally } from './replay-tally.ts';

test.each([
  [401, true],
  [302, true],
  [415, false],
  [500, false],
])('a missing login is suggested as the cause of a %i: %s', (status, isSuggested) => {
  const tally = new ReplayTally();
  tally.add(
    { endpoint: 'POST /a', isRead: false, loginHint: 'no cookie' },
    { status: 204 },
    { status },
  );
  expect(tally.failure!.includes('no cookie')).toBe(isSuggested);
});
