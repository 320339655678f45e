/** Whatever a service sends can be classified, folded, redacted and stored. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { redactionScope, redactor } from '../../src/redaction/current.ts';
import { redactExchange } from '../../src/wire/redact-exchange.ts';
import { accessOf } from '../../src/wire/access.ts';
import { briefOf } from '../../src/wire/brief.ts';
import { foldedText } from '../../src/wire/folded.ts';
import { tagsOf } from '../../src/sql/tags.ts';
import { readWireLog } from '../../src/store/wire-log.ts';
import { WireLogWriter } from '../../src/store/wire-writer.ts';
import { fuzz } from './fuzzing.ts';

const words = `SELECT|INSERT INTO t|UPDATE|DELETE|WITH|FROM|JOIN|ON|WHERE|AND|SET|VALUES (|AS|CASE|END|EVAL|SORT|XREAD|password|sess:|t|t.a|${'long'.repeat(30)}|(|(|)|)|[|,|,|.|;|=|'|"|\`|\\|$$|$1|?|7|/*|/*file=|*/|--|%|…|\n`;
const soup = fc
  .array(fc.tuple(fc.constantFrom(...words.split('|')), fc.constantFrom(' ', ' ', '')), {
    maxLength: 30,
    size: 'max',
  })
  .map((parts) => parts.flat().join(''));
const protocols = fc.constantFrom('postgresql', 'mysql', 'redis', 'http');

test('no text causes an error, or lets a known secret through', () =>
  fuzz(3000, [protocols, soup, soup], (protocol, one, other) => {
    using _ = redactionScope();
    redactor().addSecret('Zk39-dkQx');
    for (const text of [one, `${one}Zk39-dkQx${other}`]) {
      const exchange = { protocol, text, parameters: [text], result: text, ...tagsOf(text) };
      const { kind, writes } = accessOf(protocol, text);
      expect(kind === 'write' || writes.length === 0).toBe(true);
      expect(briefOf(protocol, text).length).toBeLessThanOrEqual(80);
      expect(foldedText(exchange)).not.toContain('\n');
      expect(JSON.stringify(redactExchange(exchange))).not.toContain('dkQx');
    }
  }));

test('the content of a literal changes neither what a statement does nor what is hidden', () =>
  fuzz(2000, [fc.constantFrom('postgresql', 'mysql'), soup], (protocol, content) => {
    using _ = redactionScope();
    const literal = `'${content.replaceAll(protocol === 'mysql' ? /['\\]/g : /'/g, '$&$&')}'`;
    const text = `SELECT ${literal} FROM u WHERE password = 'hunter' /* a note */`;
    const result = `a='${content.replaceAll("'", "''")}', password='hunter'`;
    const exchange = { protocol, text, parameters: [], result };
    expect(accessOf(protocol, text)).toEqual({ kind: 'read', reads: ['u'], writes: [] });
    expect(JSON.stringify(redactExchange(exchange))).not.toContain('hunter');
  }));

test('folding keeps a WHERE wherever it stands', () =>
  fuzz(3000, [soup, soup], (before, after) => {
    const text = `${before.replaceAll(/['"$*-]/g, '')} (SELECT 1 FROM u WHERE n > 41) ${after}`;
    expect(foldedText({ protocol: 'postgresql', text, parameters: [] })).toContain('WHERE n > 41');
  }));

test('a log returns what was written, and after damage at least the lines before it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'wire.jsonl');
  return fuzz(300, [fc.array(soup, { minLength: 1 }), fc.nat(), soup], (texts, position, junk) => {
    const link = { from: 'a', to: 'b', connection: 1, parameters: [] };
    const all = texts.map((text, arrivedNs) => ({
      ...link,
      arrivedNs,
      text: text.replaceAll('ss', ''),
    }));
    const writer = new WireLogWriter(folder);
    for (const exchange of all) writer.add(exchange);
    writer.close();
    expect(readWireLog(folder)!.between(0, Infinity)).toEqual(all);
    const whole = readFileSync(path, 'utf8');
    const start = whole.slice(0, position % whole.length);
    writeFileSync(path, start + junk + whole.slice(start.length + 1));
    const intact = all.slice(0, start.match(/"arrivedNs".*\n/g)?.length ?? 0);
    expect(readWireLog(folder)!.between(0, Infinity)).toEqual(expect.arrayContaining(intact));
  });
});
