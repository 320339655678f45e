import { beforeEach, describe, expect, test } from 'vitest';
import { holdsSecret } from './binary.ts';
import { keepCapturedValues } from './captured-values.ts';
import { redactionScope, redactor } from './current.ts';
import { redactRecord } from './records.ts';

beforeEach(() => {
  const scope = redactionScope();
  return () => scope[Symbol.dispose]();
});

describe('a captured value', () => {
  test.each([
    ['granted lock token=0x1a0000000001', '0x1a0000000001'],
    ['{"session_token":"Zx81kQp0aa"}', 'Zx81kQp0aa'],
    ['rotated to secret=17', '17'],
    ['holds token=n1:00af3c91.', '00af3c91'],
    ['opened session=0x100007f3a2c', String(0x1_00_00_7f_3a_2c)],
  ])('stays readable in %s', (line, value) => {
    keepCapturedValues({ ticket: value }, line);
    expect(redactor().text(line)).toBe(line);
  });

  test('is hidden by its name if no event captures it', () => {
    const line = 'lock token=0x1a0000000001 for session=Zx81kQp0aa:17';
    keepCapturedValues({ ticket: '0x1a0000000001', attempt: '17' }, line);
    expect(redactor().text(line)).toBe('lock token=0x1a0000000001 for session=[secret-1]');
  });

  test('stays readable in other lines, also if one of them came first', () => {
    redactor().guessFrom('asked for token=0x1a0000000001');
    keepCapturedValues({ ticket: '0x1a0000000001' }, 'granted 0x1a0000000001');
    const line = 'wrote 0x1a0000000001 with token=0x1a0000000001';
    expect(redactor().text(line)).toBe(line);
  });

  test.each(['Zx81kQp0aa', 'hunter'])('is hidden if it is the secret %s of the run', (secret) => {
    keepCapturedValues({ password: secret }, `password=${secret}`);
    redactor().addVariables({ ADMIN_PASSWORD: secret }, 'shell');
    expect(redactor().text(`password=${secret}`)).toBe('password=[secret-1]');
  });

  test('does not uncover a secret that it contains or encodes', () => {
    const values = ['n1-Zx81kQp0aa', btoa('Zx81kQp0aa').replaceAll('=', '')];
    for (const token of values) {
      redactor().guessFrom({ token });
      keepCapturedValues({ token });
    }
    redactor().addSecret('Zx81kQp0aa');
    expect(redactor().text(values.join(' '))).toMatch(/^\[secret-\d\] \[secret-\d\]$/);
  });

  test('is hidden under a name that the user has declared secret', () => {
    redactor().names.add(['iban']);
    keepCapturedValues({ account: 'DE02120300000000' }, 'paid iban=DE02120300000000');
    expect(redactor().text('paid iban=DE02120300000000')).toBe('paid iban=[secret-1]');
    expect(redactor().text('account DE02120300000000')).toBe('account [secret-1]');
  });

  test('stays readable in a finding that another process has read from a file', () => {
    const seen = { source: 'log', text: 'granted token=0x1a0000000001', isCustom: true };
    const events = [{ event: 'issued', token: '0x1a0000000001', seen }];
    const finding = { summary: 'n1 issued token=0x1a0000000001', details: { events } };
    expect(redactRecord(finding)).toEqual(finding);
  });
});

describe("a node's file", () => {
  const isSecret = (text: string): boolean => holdsSecret(Buffer.from(`\0${text}\0`), redactor());

  test('has no secret for its names, even if a log has shown the same values', () => {
    const record = '{"Session":"n1-5577006791947779410","password":"Zx81kQp0aa"}';
    expect(redactor().text(record)).not.toContain('5577');
    expect(isSecret(record)).toBe(false);
  });

  test('has one as soon as the run is given a value that was only a guess', () => {
    redactor().guessFrom('token=Zx81kQp0aa');
    expect(isSecret('Zx81kQp0aa')).toBe(false);
    redactor().learn('server --token Zx81kQp0aa');
    expect(isSecret('Zx81kQp0aa')).toBe(true);
  });

  test('has a weak one only under a secret name', () => {
    redactor().addVariables({ ADMIN_PASSWORD: 'hunter' }, 'project');
    const records = ['{"password":"hunter"}', '{"password":"gatherer"}', '{"job":"hunter"}'];
    expect(records.map(isSecret)).toEqual([true, false, false]);
  });

  test('has one inside a guess', () => {
    redactor().addSecret('Zx81kQp0aa');
    redactor().guessFrom('session=n1-Zx81kQp0aa');
    expect(isSecret('n1-Zx81kQp0aa')).toBe(true);
  });

  test("has a client's password, but not the token of its lock", () => {
    redactor().learnFromClient({ password: 'Zx81kQp0aa', token: '0x1a0000000001' });
    expect([isSecret('Zx81kQp0aa'), isSecret('0x1a0000000001')]).toEqual([true, false]);
  });

  test('has one under a declared name', () => {
    expect(isSecret('{"iban":"DE02120300000000"}')).toBe(false);
    redactor().names.add(['iban']);
    expect(isSecret('{"iban":"DE02120300000000"}')).toBe(true);
  });
});
