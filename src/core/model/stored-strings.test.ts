/** Pins the strings that runs store and code reads back. Rewording one would break stored runs. */
import { expect, test } from 'vitest';
import { printFlippedBit, printTruncation } from '../faults/damage-text.ts';
import { effectText } from '../faults/fault-effect.ts';
import { inStep, withoutStep } from '../findings/story-repeats.ts';
import {
  assertionInProblem,
  assertionProblem,
  parseComparison,
  printComparison,
} from './assertion-text.ts';
import { classify, parseQuotingError, printQuotingError } from './error-registry.ts';
import { printUnreadLink, receiverOfUnreadLink } from './exchange.ts';
import { splitSubjectSuffix, subjectName, subjectParts } from './subject-name.ts';
import { onceOnlyGroups } from './sweep.ts';
import { workloadRefusals } from './workload-refusals.ts';
import { hostsInName, isLinkName, linkBetween } from './ids.ts';
import { openings, quotation, splitQuotation } from '../text/quoted-lines.ts';

test('an error that quotes a message round-trips', () => {
  const { error } = classify(new Error('a: b')) as { error: string };
  expect(error).toBe('unexpected: a: b');
  expect(parseQuotingError(error)).toEqual({ code: 'unexpected', message: 'a: b' });
  const read = { code: 'read-unanswered', message: '' } as const;
  expect(printQuotingError(read)).toBe('read-unanswered: ');
  expect(parseQuotingError(printQuotingError(read))).toEqual(read);
  expect(parseQuotingError('read-unanswered')).toBeUndefined();
});

test('a failed assertion round-trips', () => {
  const comparison = { expected: '[]', got: '["a, got b"]' };
  expect(printComparison(comparison)).toBe('expected [], got ["a, got b"]');
  expect(parseComparison(printComparison(comparison))).toEqual(comparison);
  expect(parseComparison('sold out')).toBeUndefined();
  expect(assertionProblem('sold out')).toBe('fails: sold out');
  expect(assertionInProblem(assertionProblem('sold out'))).toBe('sold out');
  expect(assertionInProblem('timed out')).toBeUndefined();
});

test("a subject's name round-trips", () => {
  expect(subjectName(['buy.2', 'restock'])).toBe('buy.2+restock');
  expect(subjectParts('buy.2+restock')).toEqual(['buy.2', 'restock']);
  expect(splitSubjectSuffix(subjectName(['a+b', 'at-quota']))).toEqual(['a+b', 'at-quota']);
});

test('an unread link keeps its receiver', () => {
  const link = printUnreadLink({ from: 'api', to: 'broker' }, 'an unknown protocol');
  expect(link).toBe('api → broker (an unknown protocol)');
  expect(receiverOfUnreadLink(link)).toBe('broker');
});

test('damage to a file is recognised as an effect', () => {
  expect(effectText(printFlippedBit(9, 'log'))).toBe('bit 9 of log flipped');
  expect(effectText(printTruncation('log', 7))).toBe('log cut to 7 bytes');
});

test('the step before a summary can be removed', () => {
  expect(inStep('kill:db', 'a, b')).toBe('in step kill:db, a, b');
  expect(withoutStep(inStep('kill:db', 'a, b'))).toBe('a, b');
});

test("a link's name round-trips", () => {
  expect(linkBetween('clients', 'n2')).toBe('clients→n2');
  expect(hostsInName(linkBetween('clients', 'n2'))).toEqual(['clients', 'n2']);
  expect(['n1', linkBetween('n1', 'n2')].map(isLinkName)).toEqual([false, true]);
});

test.for([openings.lastLines('n1'), openings.sinceThen('n1'), openings.printed])(
  'a quotation after %j round-trips',
  (opening) => {
    expect(splitQuotation(quotation(opening, ['a', 'b']))).toEqual([opening, 'a', 'b']);
  },
);

test('codes keep their stored spelling', () => {
  expect(Object.values(onceOnlyGroups)).toEqual(['first start', 'damaged disks', 'versions']);
  expect(Object.values(workloadRefusals)).toEqual([
    'other value',
    'held by another client',
    'not held',
    'no token',
    'newer token seen',
    'no store that checks tokens',
    'not read yet',
    'no deletions',
  ]);
});
