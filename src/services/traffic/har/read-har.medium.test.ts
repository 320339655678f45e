import { appendFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { deflateSync, gzipSync } from 'node:zlib';
import type AdmZip from 'adm-zip';
import { describe, expect, test } from 'vitest';
import { entriesIn, harEntry, harFileWith, harHeaders, harText, readBack } from './har.fixture.ts';
import { openHar } from './read-har.ts';

function zipOf(files: Readonly<Record<string, string>>): Buffer {
  const zip = new (createRequire(import.meta.url)('adm-zip') as typeof AdmZip)();
  for (const [name, content] of Object.entries(files)) zip.addFile(name, Buffer.from(content));
  return zip.toBuffer();
}

const open = (entries: readonly object[], origin?: string) =>
  openHar(harFileWith(harText(entries)), { origin });

describe('the file', () => {
  // The body spans several chunks, and has escapes and brackets at their ends.
  const body = 'é😀\\"}]'.repeat(40_000);
  const text = harText([harEntry('POST /a', { postData: { text: body } }), harEntry('GET /b')]);
  const utf16 = (bom: string): Buffer => Buffer.from(bom + text, 'utf16le');

  test.each([
    ['UTF-8', () => text],
    ['UTF-8 with a byte order mark', () => `\ufeff${text}`],
    ['gzip', () => gzipSync(text)],
    ["mitmproxy's .zhar", () => deflateSync(text, { level: 9 })],
    ['a zip archive', () => zipOf({ 'har.har': text })],
  ])('may be %s', async (_, content) => {
    const entries = await entriesIn(harFileWith(content()));
    expect(entries.map(({ request }) => request.body.toString())).toEqual([body, '']);
  });

  test.each([
    ['UTF-16LE', () => utf16('\ufeff')],
    ['UTF-16BE', () => utf16('\ufeff').swap16()],
    ['UTF-16 without a byte order mark', () => utf16('')],
  ])('is refused in %s', async (_, content) => {
    await expect(openHar(harFileWith(content()))).rejects.toThrow('it is not text in UTF-8');
  });

  test.each([undefined, {}, { status: 0 }])(
    'is refused if each response is %j',
    async (response) => {
      await expect(open([{ ...harEntry('POST /a'), response }])).rejects.toThrow(
        'has no responses',
      );
    },
  );

  test('names a damaged method as the reason for leaving a request out', async () => {
    const { skipped } = await open([harEntry('POST. /a'), harEntry('POST /b')]);
    expect(skipped).toEqual([{ why: expect.stringContaining('method'), count: 1 }]);
  });

  const small = harText([harEntry('GET /a'), harEntry('GET /b')]);

  test.each([
    [' \n', /a\.har is empty$/],
    ['<html>', /is not a HAR file: it is not a JSON object$/],
    ['{"info":{"entries":[{}]}}', /is not a HAR file: it has no log\.entries$/],
    ['version https://git-lfs.github.com/spec/v1', /Git LFS pointer/],
    ['2210:9:websocket;0:~', /mitmproxy's own format/],
    [small.slice(0, small.indexOf('/b')), /is cut off after entry 1$/],
    [small.slice(0, -1), /is cut off after entry 2$/],
    [`${small}x`, /is damaged: it is not valid JSON$/],
    [small.replace('"GET"', 'GET'), /is damaged: entry 1 is not valid JSON$/],
    ['{"log":{"entries":[1]}}', /log\.entries is not a list of objects$/],
    [harText([{}]), /entry 1 has no request\.url$/],
    [harText([]), /has no HTTP request$/],
    [
      harText([harEntry('GET /a.css')]),
      /no request to https:\/\/shop\.invalid that can be replayed$/,
    ],
    [gzipSync(small).subarray(0, 50), /compressed file that is cut off/],
    [zipOf({ 'trace.network': '' }), /zip archive with no \.har files/],
  ])('is refused with its cause: %#', async (content, message) => {
    await expect(openHar(harFileWith(content))).rejects.toMatchObject({
      code: 'usage',
      message: expect.stringMatching(message),
    });
  });

  test('must exist, and not be a folder', async () => {
    const path = harFileWith('');
    await expect(openHar(`${path}.gone`)).rejects.toThrow('does not exist');
    await expect(openHar(dirname(path))).rejects.toThrow('is a folder');
  });

  test('can be read many times, unless it changes', async () => {
    const path = harFileWith(small);
    const har = await openHar(path);
    expect(await Array.fromAsync(har.entries())).toHaveLength(2);
    expect(await Array.fromAsync(har.entries())).toHaveLength(2);
    appendFileSync(path, ' ');
    await expect(Array.fromAsync(har.entries())).rejects.toThrow('has changed');
  });
});

describe('attachments', () => {
  const attached = (name: string): string =>
    harText([
      harEntry('POST /a', { postData: { text: '', _file: name } }, { content: { _file: name } }),
    ]);
  const bodies = { request: { body: Buffer.from('x') }, response: { body: Buffer.from('x') } };

  test('are read from the folder or the archive', async () => {
    const path = harFileWith(attached('1.dat'));
    writeFileSync(join(dirname(path), '1.dat'), 'x');
    expect(await entriesIn(path)).toMatchObject([bodies]);
    const archive = harFileWith(zipOf({ 'har.har': attached('1.dat'), '1.dat': 'x' }));
    expect(await entriesIn(archive)).toMatchObject([bodies]);
  });

  test('are never read from elsewhere', async () => {
    const outside = harFileWith('private');
    const linking = harFileWith(attached('1.dat'));
    symlinkSync(outside, join(dirname(linking), '1.dat'));
    for (const path of [linking, harFileWith(attached(outside)), harFileWith(attached('2.dat'))])
      await expect(openHar(path)).rejects.toThrow('which is not in its folder');
  });
});

describe('the entries', () => {
  test('come in the order of their start, and one without a time stays before the next', async () => {
    const at = (path: string, startedDateTime: string) =>
      harEntry(`GET ${path}`, {}, {}, { startedDateTime });
    const entries = await readBack(
      at('/4', '1970-01-01T00:00:12.000Z'),
      at('/5', '2025-03-01T10:00:02.000Z'),
      at('/2', '2025-03-01T10:00:01.000200+00:00'),
      at('/3', '2025-03-01T10:00:01.000200+00:00'),
      at('/1', '2025-03-01T12:00:01.000100+02:00'),
    );
    expect(entries.map(({ request }) => request.target).join('')).toBe('/1/2/3/4/5');
  });

  test('that cannot be replayed are counted by reason', async () => {
    const har = await open([
      harEntry('POST /orders'),
      harEntry('GET https://cdn.invalid/a'),
      harEntry('GET data:text/plain,a'),
      harEntry('GET /logo', {}, { content: { mimeType: 'image/png' } }),
      harEntry('OPTIONS /a', { headers: harHeaders('Access-Control-Request-Method: PUT') }),
      harEntry('POST /a', {}, { status: 0 }),
      harEntry('POST /a', {}, { status: -1 }),
      harEntry('GET /a', {}, {}, { _fromCache: 'disk' }),
      harEntry('GET /a', {}, {}, { _fetchType: 'Memory Cache' }),
      harEntry('POST /a', {}, {}, { _wasFulfilled: true }),
      harEntry('GET wss://shop.invalid/live', {}, { status: 101 }),
      harEntry('GET /events', {}, { content: { mimeType: 'text/event-stream' } }),
    ]);
    expect(har).toMatchObject({ origin: 'https://shop.invalid', count: 1, hasCookies: false });
    expect(Object.fromEntries(har.skipped.map(({ why, count }) => [why, count]))).toEqual({
      'requests to https://cdn.invalid': 1,
      'URLs that are not HTTP': 1,
      assets: 1,
      'CORS preflights': 1,
      'failed or blocked requests': 2,
      "responses from the browser's cache": 2,
      'responses from a mock or a service worker': 1,
      WebSockets: 1,
      'event streams': 1,
    });
  });

  test('are counted if the body of their response was not saved', async () => {
    const har = await open([
      harEntry('POST /omitted', {}, { content: { size: 2 } }),
      harEntry(
        'POST /late',
        {},
        { content: { size: -1 }, headers: harHeaders('Content-Length: 2') },
      ),
      harEntry('POST /saved', {}, { content: { size: 2, text: '{}' } }),
      harEntry('POST /empty', {}, { content: { size: 0 } }),
      harEntry('POST /redirect', {}, { status: 302, content: { size: 2 } }),
    ]);
    expect(har.omittedResponseCount).toBe(2);
  });

  test('that look like assets stay if they may give a token, and a 304 becomes a 200', async () => {
    const script = { content: { mimeType: 'text/javascript' } };
    const session = { headers: harHeaders('Set-Cookie: s=1; Path=/') };
    const entries = await readBack(
      harEntry('GET /form', { headers: harHeaders('X-Requested-With: XMLHttpRequest') }, script),
      harEntry('GET /new.png', {}, session),
      harEntry('GET /same.png', { headers: harHeaders('Cookie: s=1') }, session),
      harEntry('GET /page', {}, { status: 304 }),
    );
    expect(entries.map(({ request, response }) => `${request.target} ${response.status}`)).toEqual([
      '/form 200',
      '/new.png 200',
      '/page 200',
    ]);
  });
});

describe('the origin', () => {
  const posts = (url: string, count: number, request = {}, response = {}): object[] =>
    Array.from({ length: count }, () => harEntry(`POST ${url}`, request, response));
  const crossSite = { headers: harHeaders('Sec-Fetch-Site: cross-site') };

  test.each([
    ['https://api.invalid', posts('https://api.invalid/', 3)],
    ['http://localhost:3000', posts('http://localhost:3000/', 1)],
    ['https://shop.invalid', posts('https://api.invalid/', 3, {}, { status: 401 })],
    ['https://shop.invalid', posts('https://metrics.invalid/', 3, crossSite)],
    ['https://shop.invalid', posts('https://o1.ingest.sentry.io/', 3)],
    ['https://shop.invalid', [harEntry('GET http://localhost:5173/')]],
  ])('is %s in case %#', async (origin, others) => {
    expect((await open([...others, ...posts('/a', 2)])).origin).toBe(origin);
  });

  test('can be named, if the file has it', async () => {
    const entries = [...posts('/a', 2), ...posts('https://api.invalid/', 1)];
    expect(await open(entries, 'api.invalid')).toMatchObject({ count: 1 });
    await expect(open(entries, 'http://other.invalid')).rejects.toMatchObject({
      hint: 'it has https://shop.invalid, https://api.invalid',
    });
  });
});

describe('headers', () => {
  test('of HTTP/2 and TLS become those of a plain request', async () => {
    const headers = harHeaders(
      ':authority: shop.invalid',
      'Origin: https://shop.invalid',
      'Referer: https://shop.invalid.other.invalid/a',
      'Accept-Encoding: br',
      'Connection: keep-alive',
      'If-None-Match: *',
      'cookie: a=1',
      'cookie: b=2',
    );
    const [write, read] = await readBack(
      harEntry("PUT /a/../b?c='#d", { headers }),
      harEntry('GET /', { headers }),
    );
    expect(write!.request.target).toBe("/a/../b?c='");
    expect(write!.request.headers).toEqual([
      ['host', 'shop.invalid'],
      ['origin', 'http://shop.invalid'],
      ['referer', 'https://shop.invalid.other.invalid/a'],
      ['if-none-match', '*'],
      ['cookie', 'a=1; b=2'],
    ]);
    expect(read!.request.headers).toEqual(write!.request.headers.toSpliced(3, 1));
  });

  const dated = 'a=1; Expires=Wed, 21 Oct 2037 07:28:00 GMT';

  test.each(['\n', ', '])('with cookies that are joined by %j are split', async (separator) => {
    const headers = harHeaders(`Set-Cookie: ${dated}${separator}b=2`, 'Content-Encoding: gzip');
    const [entry] = await readBack(harEntry('GET /', {}, { headers }));
    expect(entry!.response.headers).toEqual([
      ['set-cookie', dated],
      ['set-cookie', 'b=2'],
    ]);
  });

  test('are completed from the lists of cookies', async () => {
    const message = { cookies: [{ name: 'a', value: '1' }] };
    const har = await open([harEntry('GET /', message, message)]);
    const [entry] = await Array.fromAsync(har.entries());
    expect(har.hasCookies).toBe(true);
    expect(entry!.request.headers).toContainEqual(['cookie', 'a=1']);
    expect(entry!.response.headers).toEqual([['set-cookie', 'a=1']]);
  });
});

describe("a request's body", () => {
  const form = 'application/x-www-form-urlencoded';
  const multipart = 'multipart/form-data; boundary=B';
  const upload = (content: string): string =>
    `--B\r\nContent-Disposition: form-data; name="f"; filename="a.bin"\r\n\r\n${content}\r\n--B--\r\n`;
  const sent = (length: number) => ({ headers: harHeaders(`Content-Length: ${length}`) });
  const file = { name: 'f', fileName: 'a.bin' };

  test.each([
    ['decoded params', { mimeType: form, params: [{ name: 'a', value: 'b &' }] }, {}, 'a=b+%26'],
    ['encoded params', { mimeType: form, params: [{ name: 'a', value: '%26' }] }, sent(5), 'a=%26'],
    ['parts', { mimeType: multipart, params: [{ ...file, value: 'x' }] }, {}, upload('x')],
    [
      'an empty file',
      { mimeType: multipart, text: upload('') },
      sent(upload('').length),
      upload(''),
    ],
    ['base64', { text: '/wA=', encoding: 'base64' }, {}, '\xff\0'],
    ['UTF-8', { text: 'é' }, sent(2), '\xc3\xa9'],
    ['one character a byte', { text: '\xff\xe9' }, sent(2), '\xff\xe9'],
    ['surrogate escapes', { text: '\udcffé' }, sent(3), '\xff\xc3\xa9'],
    [
      'text behind headers',
      { text: `Content-Type: ${form}\r\nContent-Length: 3\r\n\r\na=b` },
      {},
      'a=b',
    ],
    ['edited text', { text: 'a=b' }, sent(9), 'a=b'],
    ['a form without fields', { mimeType: form }, sent(0), ''],
  ])('is restored from %s', async (_, postData, request, bytes) => {
    const [entry] = await readBack(harEntry('POST /', { ...request, postData }));
    expect(entry!.request.body.toString('latin1')).toBe(bytes);
    expect(entry!.lacksBody).toBeUndefined();
  });

  test.each([
    ['missing', undefined, sent(10)],
    [
      'missing from a redirected form',
      undefined,
      { headers: harHeaders(`Content-Type: ${form}`), bodySize: -1 },
    ],
    ['missing from an upload', { mimeType: multipart, text: '' }, { bodySize: 0 }],
    ['without its file', { mimeType: multipart, text: upload('') }, sent(500)],
    ['a part without content', { mimeType: multipart, params: [file] }, {}],
    ['decoded with loss', { text: '\ufffd\ufffd' }, sent(2)],
    ['cut off', { text: 'a' }, sent(2 ** 21)],
  ])('is lacking if it is %s', async (_, postData, request) => {
    const [entry] = await readBack(harEntry('POST /', { ...request, postData }));
    expect(entry!.lacksBody).toBe(true);
  });
});
