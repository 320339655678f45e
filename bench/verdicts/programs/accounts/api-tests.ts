/** Opens an account and deposits into it. The argument selects how the account's id travels. */
import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { uuidIn } from './uuid-in.ts';

interface Format {
  readonly accept?: string;
  readonly deposit: (id: string) => RequestInit;
}

const asJson: Format['deposit'] = (id) => ({
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ id }),
});

const formats: Readonly<Record<string, Format>> = {
  sse: { accept: 'text/event-stream', deposit: asJson },
  lines: { accept: 'text/x-component', deposit: asJson },
  xml: {
    accept: 'application/xml',
    deposit: (id) => ({
      headers: { 'content-type': 'application/xml' },
      body: `<deposit><account>${id}</account></deposit>`,
    }),
  },
  gzip: {
    deposit: (id) => ({
      headers: { 'content-type': 'application/json', 'content-encoding': 'gzip' },
      body: gzipSync(JSON.stringify({ id })),
    }),
  },
  unquoted: {
    deposit: (id) => ({
      headers: { 'content-type': 'multipart/form-data; boundary=b' },
      body: `--b\r\nContent-Type: text/plain\r\nContent-Disposition: form-data; name=id\r\n\r\n${id}\r\n--b--\r\n`,
    }),
  },
};

async function post(path: string, request: RequestInit): Promise<string> {
  const response = await fetch(`${process.env['BASE_URL']}${path}`, { method: 'POST', ...request });
  assert.equal(response.status, 200);
  return response.text();
}

const { accept = 'application/json', deposit } = formats[process.argv[2]!]!;
const account = await post('/accounts', { headers: { accept } });
await post('/deposits', deposit(uuidIn(account)!));
