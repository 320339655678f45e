import { expect, test } from 'vitest';
import { harEntry, readBack } from './har.fixture.ts';

const picture = 'GIF89a\x01\x00\x80\xff';
const base64 = btoa(picture);

async function bodyOf(postData: object, bodySize: number): Promise<string> {
  const [entry] = await readBack(harEntry('POST /a', { postData, bodySize }));
  return entry!.request.body.toString('latin1');
}

test.each([picture, base64])('the length shows that a body in base64 was %j', async (sent) => {
  expect(await bodyOf({ mimeType: 'image/gif', text: base64 }, sent.length)).toBe(sent);
});

test.each([
  ['image/gif', picture, true],
  ['image/gif', base64, true],
  ['text/plain', picture, true],
  ['image/gif', picture, false],
  ['text/plain', base64, false],
])('an upload of %s in base64 was %j (length known: %s)', async (contentType, sent, hasLength) => {
  const head = `Content-Disposition: form-data; name="f"; filename="a"\r\nContent-Type: ${contentType}`;
  const form = `--b\r\n${head}\r\n\r\n${sent}\r\n--b--\r\n`;
  const params = [{ name: 'f', fileName: 'a', contentType, value: base64 }];
  const postData = { mimeType: 'multipart/form-data; boundary=b', params };
  expect(await bodyOf(postData, hasLength ? form.length : -1)).toBe(form);
});
