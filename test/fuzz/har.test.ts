/** A damaged HAR file gives one sentence, or requests that can be sent. */
import { writeFileSync } from 'node:fs';
import { validateHeaderName, validateHeaderValue } from 'node:http';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EntryScanner } from '../../src/services/traffic/har/entry-scanner.ts';
import {
  entriesIn,
  harEntry,
  harFileWith,
  harHeaders,
  harText,
} from '../../src/services/traffic/har/har.fixture.ts';
import { damage, damaged } from './damage.ts';
import { fuzz, told } from './fuzzing.ts';

const headers = harHeaders('Content-Length: 3', 'Origin: https://shop.invalid', 'Set-Cookie: a=1');
const cookies = [{ name: 'a', value: '1' }];
const params = [{ name: 'f', fileName: 'a', contentType: 'a/b', value: 'x' }];
const sample = harText([
  harEntry(
    'POST /a?b',
    { headers, cookies, bodySize: 3, postData: { text: 'a=b' } },
    { headers, cookies },
  ),
  harEntry('PUT /b', { postData: { mimeType: 'multipart/form-data; boundary=B', params } }),
  harEntry(
    'GET /c',
    {},
    { redirectURL: '/d', content: { text: 'AA==', encoding: 'base64', _file: '' } },
  ),
]);

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

test('damaged text is refused unless it is JSON, and what is read can be sent', async () => {
  const path = harFileWith('');
  await fuzz(1500, [fc.array(damage, { minLength: 1, maxLength: 3 })], async (damages) => {
    const text = damages.reduce(damaged, sample);
    writeFileSync(path, text);
    const entries = await told(() => entriesIn(path), text);
    if (!isJson(text)) expect(entries).toBeUndefined();
    for (const { request, response } of entries ?? []) {
      expect(`${request.method} ${request.target}`).toMatch(/^[A-Z-]+ \/[!-~]*$/);
      expect(response.status).toBeGreaterThanOrEqual(200);
      for (const [name, value] of request.headers) {
        validateHeaderName(name);
        validateHeaderValue(name, value);
      }
    }
  });
});

test('damaged bytes of other encodings give a sentence or entries', async () => {
  const path = harFileWith('');
  const forms = fc.constantFrom(
    gzipSync(sample),
    Buffer.from(`\ufeff${sample}`, 'utf16le').swap16(),
  );
  await fuzz(500, [forms, fc.nat(), fc.nat(255), fc.boolean()], async (form, at, byte, isCut) => {
    const bytes = Buffer.from(form);
    bytes[at % bytes.length] = byte;
    writeFileSync(path, isCut ? bytes.subarray(0, at % bytes.length) : bytes);
    const entries = await told(() => entriesIn(path));
    if (isCut) expect(entries).toBeUndefined();
  });
});

test('the scanner finds the entries wherever the chunks end', async () => {
  const lists = fc.array(fc.dictionary(fc.string(), fc.jsonValue()));
  await fuzz(500, [lists, fc.integer({ min: 1, max: 20 })], (entries, chunkLength) => {
    const bytes = Buffer.from(harText(entries));
    const scanner = new EntryScanner();
    const found: unknown[] = [];
    for (let at = 0; at < bytes.length; at += chunkLength)
      for (const { start, end } of scanner.scan(bytes.subarray(at, at + chunkLength)))
        found.push(JSON.parse(bytes.toString('utf8', start, end)));
    expect(JSON.stringify(found)).toBe(JSON.stringify(entries));
    expect(scanner.isUnfinished).toBe(false);
  });
});
