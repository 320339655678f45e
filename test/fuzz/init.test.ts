/** Damaged OpenAPI and `.env` files: `dsp init` writes code that runs, and no text becomes code. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { projectFolder } from '../../src/compose/project/folder.fixture.ts';
import { portText } from '../../src/cli/init/env-file.ts';
import { apiWith } from '../../src/cli/init/openapi/awkward.fixture.ts';
import { stringMatching } from '../../src/cli/init/openapi/pattern.ts';
import { evaluated, performed } from '../../src/cli/init/openapi/written.fixture.ts';
import { surveyProject } from '../../src/cli/init/survey.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz } from './fuzzing.ts';

function requestsFor(folder: string, text: string): unknown[][] {
  writeFileSync(join(folder, 'openapi.yaml'), text);
  const requests = Object.values(evaluated(surveyProject(folder, [])).requests);
  for (const [, path] of requests) expect(path).toMatch(/^\/[!-~]*$/);
  return requests;
}

test('a damaged description', async () => {
  const folder = projectFolder({});
  const path = new URL('../fixtures/openapi/orders/description.yaml', import.meta.url);
  const whole = readFileSync(path, 'utf8');
  await fuzz(100, [damage], (done: Damage) => requestsFor(folder, damaged(whole, done)));
});

/** The paths to all values of a document. */
const placesIn = (value: unknown, path: string[] = []): string[][] =>
  Object.entries(typeof value === 'object' && value !== null ? value : {}).flatMap(([key, inner]) =>
    [path.concat(key)].concat(placesIn(inner, path.concat(key))),
  );

const keywords = `type format enum const example examples default items minItems minimum maxLength minLength
  pattern required properties allOf oneOf discriminator $ref in name schema content url variables
  multipleOf exclusiveMaximum links`;
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    fc.jsonValue({ maxDepth: 1 }),
    fc.constantFrom(
      '#',
      '#/paths',
      'array',
      'object',
      'integer',
      'string',
      'uuid',
      'body',
      'formData',
      -1,
    ),
    fc.array(tie('value'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom(...keywords.split(/\s+/)), tie('value'), { maxKeys: 4 }),
  ),
}));

test('any value in any place', async () => {
  const folder = projectFolder({});
  const whole = JSON.stringify(apiWith('name'));
  const place = fc.constantFrom(...placesIn(JSON.parse(whole)));
  await fuzz(200, [place, value], (keys: string[], other: unknown) => {
    const document = JSON.parse(whole) as Record<string, unknown>;
    const holder = keys.slice(0, -1).reduce((outer, key) => outer[key] as typeof outer, document);
    holder[keys.at(-1)!] = other;
    requestsFor(folder, JSON.stringify(document));
  });
});

const pieces = [...'\'"`\\\n\r\u2028\u2029{}$/*%'.split(''), '${', 'a', '\ud800'];
const awkward = fc.string({ unit: fc.constantFrom(...pieces), minLength: 1 });

test('any text arrives as it was written', async () => {
  const folder = projectFolder({});
  await fuzz(80, [awkward], (text: string) => {
    const [first] = requestsFor(folder, JSON.stringify(apiWith(text)));
    expect(first![2]).toHaveProperty('choice', text);
  });
});

test('any text in a link stays text', async () => {
  const folder = projectFolder({});
  await fuzz(40, [awkward], async (text: string) => {
    const parameters = { id: `$response.body#/${text.replaceAll('/', '~1')}` };
    const post = { responses: { 201: { links: { a: { operationId: 'b', parameters } } } } };
    const paths = { [`/a${text}`]: { post }, '/b/{id}': { get: { operationId: 'b' } } };
    writeFileSync(join(folder, 'openapi.json'), JSON.stringify({ openapi: '3.1.0', paths }));
    const { sent } = await performed(surveyProject(folder, []), { [text]: 42 });
    expect(sent.at(-1)).toEqual(['get', '/b/42']);
  });
});

test('a pattern without lookarounds gets a string, and a damaged one no wrong string', async () => {
  const atom = fc.constantFrom(
    ...String.raw`x . \d \W \. [A-F] [^a-z\]] (b|c) (?:-\w+)`.split(' '),
  );
  const part = fc.tuple(atom, fc.constantFrom('', '?', '*', '+?', '{2}', '{2,}', '{0,3}'));
  const sample = (pattern: string) =>
    stringMatching({
      type: 'string',
      properties: new Map(),
      required: new Set(),
      fields: { pattern },
    });
  await fuzz(200, [fc.array(part, { maxLength: 5 }), damage], (parts: string[][], done: Damage) => {
    const pattern = `^${parts.flat().join('')}$`;
    expect(sample(pattern)).toMatch(new RegExp(pattern));
    const other = damaged(pattern, done);
    const text = sample(other);
    expect(text === undefined || new RegExp(other).test(text)).toBe(true);
  });
});

test('the last line of a .env sets the port, whatever damage is before it', async () => {
  const whole = '# Ours\nexport A="b c"\nPORT=1 # d\nKEY=\'e\nf\'\nURL=${A}\n';
  await fuzz(500, [damage], (done: Damage) => {
    expect(portText(`${damaged(whole, done)}\nPORT=4000\n`)).toBe('4000');
  });
});
