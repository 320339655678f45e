import { expect, test } from 'vitest';
import type { Policy } from './policy.ts';
import type { Turn } from './readers.fixture.ts';
import { tapWith } from './tap.fixture.ts';

const greeting: Turn[] = [
  ['', '220 mail ESMTP\r\n'],
  ['EHLO api\r\n', '250-mail\r\n250-PIPELINING\r\n250 AUTH LOGIN\r\n'],
];
const envelope: Turn = [
  'MAIL FROM:<shop@a.test>\r\nRCPT TO:<zoë@a.test>\r\nrcpt to:<nobody@a.test>\r\nDATA\r\n',
  '250 OK\r\n250 OK\r\n550 No such user\r\n354 Go on\r\n',
];

function converse(turns: readonly Turn[], chunkBytes = Infinity, policies: Policy[] = []) {
  const { tap, seen } = tapWith(policies, { protocol: 'smtp' });
  for (const turn of turns)
    for (const [side, text] of turn.entries()) {
      const bytes = Buffer.from(text);
      for (let start = 0; start < bytes.length; start += chunkBytes) {
        const chunk = bytes.subarray(start, start + chunkBytes);
        if (side === 0) tap.deliver(tap.fromSender(chunk));
        else tap.fromReceiver(chunk);
      }
    }
  return { tap, ...seen };
}

test.each([Infinity, 7, 1])('reads each message as one call, in chunks of %d bytes', (size) => {
  const body = `..\r\nQUIT\r\n${'x'.repeat(3000)}.\r\n`;
  const turns: Turn[] = [
    ...greeting,
    ['AUTH PLAIN\r\n', '334\r\n'],
    ['hunter2\r\n', '235 Welcome\r\n'],
    envelope,
    [`Subject: hunter2\r\nMessage-Id: <1@a.test>\r\n\r\n${body}.\r\n`, '250 Queued\r\n'],
    ['DATA\r\n', '503 No recipient\r\n'],
    envelope,
    ['\r\nMessage-ID: <hunter2>\r\n.\r\nQUIT\r\n', '552 Full\r\n221 Bye\r\n'],
  ];
  const { log, unread } = converse(turns, size);
  expect(log).toMatchObject([
    { text: 'SEND mail', parameters: ['to zoë@a.test <1@a.test>'], result: '250 Queued' },
    { text: 'SEND mail', parameters: ['to zoë@a.test'], result: '552 Full', isError: true },
  ]);
  expect(JSON.stringify(log)).not.toContain('hunter2');
  expect(unread).toEqual([]);
});

test.each<[Turn, string[]]>([
  [['STARTTLS\r\n', '220 Ready\r\n'], ['TLS']],
  [['STARTTLS\r\n', '500 Unknown\r\n'], []],
  [['BDAT 2 LAST\r\nhi', ''], ['bytes that were not understood']],
  [['NOOP\r\n', '+OK\r\n'], ['bytes that were not understood']],
])('after %j, the reasons not to read the link are %j', (turn, reasons) => {
  expect(converse([...greeting, turn]).unread.map(({ reason }) => reason)).toEqual(reasons);
});

test('an injected error keeps the end of the message from the server', () => {
  const failing: Policy = {
    mayFail: () => true,
    error: () => ({ by: 'explore', code: '421', isAfter: false, injected() {} }),
  };
  const { tap } = converse([...greeting, envelope, ['\r\nHello\r\n.', '']], Infinity, [failing]);
  const { edited, response } = tap.fromSender(Buffer.from('\r\n'));
  expect(edited).toHaveLength(0);
  expect(String(response)).toMatch(/^421 .*\r\n$/);
});
