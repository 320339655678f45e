import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { Redactor } from './redactor.ts';

const secret = "Zq7/<é> it's";
const redactor = new Redactor();
redactor.addSecret(secret);

test.each([
  'Zq7%2F%3C%C3%A9%3E%20it%27s',
  "Zq7%2f%3c%c3%a9%3e%20it's",
  "Zq7%252F%253C%25C3%25A9%253E%2520it's",
  "Zq7/\\u003cé\\u003e it's",
  "Zq7/<\\u00e9> it's",
  'Zq7/&lt;é&gt; it&#39;s',
  "Zq7/<é> it\\'s",
  "Zq7/<é> it'\\''s",
  Buffer.from(secret).toString('hex'),
])('hides a known secret that is written as %s', (form) => {
  expect(redactor.knownValues(`(${form})`)).toBe('([secret-1])');
});

test.prop([fc.string(), fc.string(), fc.constantFrom('base64', 'base64url')])(
  'hides a secret at any position of a text in base64, and no similar value',
  (before, after, encoding) => {
    const around = (value: string): string =>
      Buffer.from(before + value + after).toString(encoding);
    expect(redactor.knownValues(around(secret))).toContain('[secret-1]');
    expect(redactor.knownValues(around(secret.replace('7', '8')))).not.toContain('[secret-');
  },
);
