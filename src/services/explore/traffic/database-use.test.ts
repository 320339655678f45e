import { describe, expect, test } from 'vitest';
import type { RowChange } from '../../../core/model/explore.ts';
import { EndpointNames, type NamingOptions } from '../../traffic/endpoints.ts';
import { httpRequest } from '../../traffic/requests.fixture.ts';
import { databaseUseOf } from './database-use.ts';

interface Handler extends NamingOptions {
  /** `$1` is the word, and `WORD` too. */
  readonly sql: string;
  readonly row?: (word: string) => RowChange;
  readonly shown?: (word: string) => unknown;
  readonly status?: number;
}

/** The endpoints of one request for each word, which replaces `WORD` in the line. */
function endpointsOf(line: string, words: readonly string[], handler: Handler): string[] {
  const { sql, row, shown, status = 200 } = handler;
  const names = new EndpointNames(handler);
  const all = words.map((word) => {
    const parameters = sql.includes('$1') ? [`'${word}'`] : [];
    const text = sql.replace('WORD', word);
    const statement = { protocol: 'postgresql', text, parameters, actor: 0 } as const;
    const use = databaseUseOf([statement], row ? [row(word)] : [], { tables: {}, ignore: [] });
    const request = httpRequest(line.replace('WORD', word));
    return names.nameOf(request, { ...use, status, shown: shown?.(word) });
  });
  return [...new Set(all.map((name) => names.currentName(name)))];
}

const many = Array.from('abcdefghijklmnopqrstuvwxyz', (letter) => `how-to-${letter}`);
const adds = (table: string, column: string) => (word: string) => ({
  table,
  after: { [column]: word },
});
const counts = (): RowChange => ({ table: 'totals', before: { n: 1 }, after: { n: 2 } });
const count = 'UPDATE totals SET n = n + 1';

describe('values in a path make one endpoint', () => {
  test.each<[string, readonly string[], Handler]>([
    ['POST /posts/WORD/like', ['hello'], { sql: 'SELECT id FROM entries WHERE slug = $1' }],
    ['DELETE /tags/WORD', ['red'], { sql: 'DELETE FROM tags WHERE lower("name") = lower($1)' }],
    [
      'PUT /pages/WORD',
      ['home'],
      { sql: 'INSERT INTO pages VALUES ($1)', row: adds('pages', 'name') },
    ],
    ['PUT /wiki/WORD', ['home'], { sql: count, row: adds('pages', 'slug') }],
    ['PUT /flags/WORD', ['beta'], { sql: count, shown: (key) => ({ key }) }],
    [
      'PUT /files/WORD',
      ['a.json', 'docs/b', 'x/2/c.md'],
      { sql: 'DELETE FROM blobs WHERE path = $1' },
    ],
    ['PUT /kv/WORD', many.slice(0, 3), { sql: 'UPDATE entries SET v = 1 WHERE key = $1' }],
    ['PUT /WORD', many, { sql: 'UPDATE entries SET v = 1 WHERE k = $1' }],
    ['POST /votes/WORD', many, { sql: 'INSERT INTO ballots VALUES ($1)' }],
    ['POST /hashed/WORD/hit', many, { sql: count, row: counts }],
    [
      'PUT /dav/WORD',
      many.map((word, i) => `${word}/${'sub/'.repeat(i % 3)}a.txt`),
      { sql: count },
    ],
  ])('%s', (line, words, handler) => {
    expect(endpointsOf(line, words, handler)).toEqual([line.replace('WORD', '*')]);
  });
});

describe('endpoints stay apart', () => {
  const verbs = ['approve', 'reject', 'ship', 'cancel', 'refund'];
  const routes = verbs.map((verb) => `7/${verb}`);

  test.each<[string, string, readonly string[], Handler]>([
    [
      'store their verb',
      'PUT /orders/7/WORD',
      verbs,
      { sql: 'INSERT INTO events VALUES ($1)', row: adds('events', 'name') },
    ],
    [
      'look up a permission',
      'PUT /orders/7/WORD',
      verbs,
      { sql: 'SELECT 1 FROM permissions WHERE slug = $1' },
    ],
    [
      'queue a job of their name',
      'POST /jobs/WORD',
      verbs,
      {
        sql: 'INSERT INTO jobs VALUES ($1)',
        row: adds('jobs', 'name'),
        shown: (name) => ({ name }),
      },
    ],
    [
      'count against a limit',
      'POST /auth/WORD',
      verbs,
      { sql: 'UPDATE limits SET n = 1 WHERE key = $1', row: adds('limits', 'key') },
    ],
    [
      'log their route',
      'PUT /orders/WORD',
      routes,
      { sql: count, row: (word) => adds('log', 'path')(`/${word}`) },
    ],
    [
      'count their calls',
      'PUT /orders/7/WORD',
      verbs,
      { sql: 'UPDATE calls SET n = 1 WHERE name = $1', row: adds('calls', 'name') },
    ],
    ['are numbered', 'POST /checkout/WORD', ['step1', 'step2'], { sql: count, row: counts }],
    ['run different statements', 'PUT /settings/WORD', many, { sql: 'UPDATE "WORD" SET n = 1' }],
    ['refuse alike', 'PUT /settings/WORD', many, { sql: count, status: 404 }],
    [
      'are in an OpenAPI file',
      'PUT /a/WORD',
      many,
      { sql: count, operations: many.map((word) => `PUT /a/${word}`) },
    ],
  ])('if they %s', (_, line, words, handler) => {
    expect(endpointsOf(line, words, handler)).toHaveLength(words.length);
  });

  test('if --only spells out a value', () => {
    const handler = { sql: 'DELETE FROM tags WHERE name = $1', only: ['PUT /tags/red+duplicate'] };
    expect(endpointsOf('PUT /tags/WORD', ['red', 'blue'], handler)).toEqual([
      'PUT /tags/red',
      'PUT /tags/*',
    ]);
  });
});
