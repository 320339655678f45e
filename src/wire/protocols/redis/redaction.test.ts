import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../../test/support/size.ts';
import { redactionScope, redactor } from '../../../redaction/current.ts';
import { classifyCommand, classifyName } from './classify.ts';
import { hasOnlyPlainWords, redactWords } from './redaction.ts';

const names = 'SET GET HSET EVAL MULTI EXEC WATCH SORT XREAD SUNIONSTORE AUTH CONFIG'.split(' ');
const harmless = ['user', 'key', 'visits', '7', '1', 'Zk39dkQx', ':', ':', '-', '_'];
const suspect =
  String.raw`password token sess iban fencing fromTheEnv1 onTheWire1 sk_live_0123456789
  AKIA0123456789ABCDEF -- . = / ' " { … Bearer IDENTIFIED params:`.split(/\s+/);
const word = fc.string({
  unit: fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom(...harmless) },
    fc.constantFrom(...suspect),
  ),
  minLength: 1,
  maxLength: 4,
});
const command = fc
  .tuple(fc.constantFrom(...names), fc.array(word, { maxLength: 4 }))
  .map(([name, words]) => [name, ...words].join(' '));

test('a plain command has nothing that the general rules would hide', async () => {
  const property = fc.property(command, (text) => {
    using _ = redactionScope();
    redactor().names.add(['iban']);
    redactor().addSecret('fromTheEnv1');
    redactor().onWire(() => {
      redactor().addSecret('onTheWire1');
      fc.pre(hasOnlyPlainWords(text));
      expect(redactWords(text)).toMatchObject({ text, secrecy: undefined });
      expect(classifyName(text).kind).toBe(classifyCommand(text).kind);
      expect(classifyName(text).transaction).toBe(classifyCommand(text).transaction);
    });
  });
  await fc.assert(property, { numRuns: scaled(10_000) });
});

test('a command stops being plain once one of its words is a known secret', () => {
  using _ = redactionScope();
  expect(hasOnlyPlainWords('SET key:7 Zk39dkQx')).toBe(true);
  redactor().addSecret('Zk39dkQx');
  expect(hasOnlyPlainWords('SET key:7 Zk39dkQx')).toBe(false);
});
