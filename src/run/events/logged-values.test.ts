/** How values are written in a log, and when. */
import { describe, expect, test } from 'vitest';
import type { LoggedWhen } from '../../core/model/system-events.ts';
import { judgedInvariant } from '../../report/text/pattern-results.ts';
import { recordedNodes } from './recorder.fixture.ts';
import { RuledNodes } from './rules.fixture.ts';

const outcomeOf = async (nodes: RuledNodes) => judgedInvariant(await nodes.result()).outcome;
const issued = { log: /ticket (?<ticket>\S+)/ };
const rule = { neverDecreases: 'ticket', in: 'issued', by: 'node' };

describe('a value that a crash takes back at once', () => {
  const rules = [rule, { neverChanges: 'ticket', in: 'issued', by: 'node' }];

  test.each([
    ['at-reply', 'violated'],
    ['after-sync', 'violated'],
    [undefined, 'partly judged'],
  ] as [LoggedWhen | undefined, string][])('in a line logged %s is %s', async (logged, outcome) => {
    for (const each of rules) {
      using nodes = new RuledNodes({ issued: { ...issued, ...(logged && { logged }) } }, each);
      await nodes.log('n1', 'ticket 266');
      await nodes.crash('n1');
      await nodes.log('n1', 'ticket 265');
      expect(await outcomeOf(nodes)).toBe(outcome);
    }
  });

  test.each([
    [2, 'violated'],
    [3, 'partly judged'],
  ])('binds only in the declared line, so %d is %s', async (ticket, outcome) => {
    const sent = { log: /sent (?<ticket>\d+)/, logged: 'at-reply' } as const;
    using nodes = new RuledNodes({ issued: [issued, sent] }, rule);
    await nodes.log('n1', 'ticket 1', 'ticket 3', 'sent 3', 'ticket 4', 'ticket 5');
    await nodes.crash('n1');
    await nodes.log('n1', `ticket ${ticket}`);
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test('may be declared for a JSON line', async () => {
    using nodes = new RuledNodes({ issued: { json: { dsp: 'issued' }, logged: 'at-reply' } }, rule);
    await nodes.log('n1', '{"dsp":"issued","ticket":2}');
    await nodes.crash('n1');
    await nodes.log('n1', '{"dsp":"issued","ticket":1}');
    expect(await outcomeOf(nodes)).toBe('violated');
  });
});

describe('numbers with a dot', () => {
  test.each([
    ['3.9 3.10', undefined, 'undecided'],
    ['3.10 3.9', undefined, 'undecided'],
    ['1.5 1.25', undefined, 'undecided'],
    ['1.25 1.5', undefined, 'partly judged'],
    ['3.1 3.2 4.1', undefined, 'held'],
    ['3.9 3.7', undefined, 'violated'],
    ['4 3.10', undefined, 'violated'],
    ['3.9 3.10 3.9', undefined, 'violated'],
    ['3.9 3.10 2.11', undefined, 'violated'],
    ['-0.5 1.5 1.25', undefined, 'violated'],
    ['3.9 3.10 3.10.1 4', 'parts', 'held'],
    ['3.10 3.9', 'parts', 'violated'],
    ['1.25 1.5', 'decimal', 'held'],
    ['1.5 1.25', 'decimal', 'violated'],
  ] as const)('%s as %s are %s', async (values, as, outcome) => {
    using nodes = new RuledNodes({ issued }, { ...rule, ...(as && { as }) });
    await nodes.log('n1', ...values.split(' ').map((value) => `ticket ${value}`));
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test.each([
    [['3.1', '3.9', '4.1'], []],
    [['3.9', '3.10'], [expect.stringContaining('generation has values such as 3.9 and 3.10')]],
  ])("a pattern's counters %j are refused if their order is open", (values, summaries) => {
    const log = /term (?<generation>\S+)/;
    using nodes = recordedNodes({ events: { 'generation-entered': { log } } });
    nodes.log(values.map((value) => `term ${value}\n`).join(''));
    const problems = nodes.recorder.problems().filter(({ mustBeFixed }) => mustBeFixed);
    expect(problems.map(({ summary }) => summary)).toEqual(summaries);
    expect(nodes.events()).toHaveLength(values.length - summaries.length);
  });
});

describe('bytes that are not UTF-8', () => {
  const ended = [{ log: /tx (?<tx>\S+): (?<outcome>\S+)/ }, { json: { msg: 'ended' } }];
  const resultOf = async (...lines: string[]) => {
    using nodes = new RuledNodes({ ended }, { neverChanges: 'outcome', in: 'ended', by: 'tx' });
    await nodes.logBytes('n1', Buffer.from(`${lines.join('\n')}\n`, 'latin1'));
    return await nodes.result();
  };

  test.each([
    ['letters', 'tx café: yes', 'tx cafè: no'],
    ['a byte that Latin-1 has for a space', 'tx a\u00a0b: yes', 'tx a\u00a0c: no'],
    ['the same letter in UTF-8', 'tx café: yes', 'tx caf\u00c3\u00a9: no'],
    ['JSON', '{"msg":"ended","tx":"é","outcome":1}', '{"msg":"ended","tx":"è","outcome":2}'],
  ])('keep two keys apart: %s', async (_title, ...lines) => {
    expect((await resultOf(...lines)).summary).toBe('needs a value that is logged again');
  });

  test('still show a violation, and are quoted as escapes', async () => {
    const { summary, findings } = await resultOf('tx café: é', 'tx café: è');
    expect(summary).toBe(
      String.raw`outcome changed for tx caf\xe9: n1 logged \xe9, and later \xe8`,
    );
    expect(JSON.stringify(findings).isWellFormed()).toBe(true);
  });

  test('leave the UTF-8 beside them as it is', async () => {
    const { verdict } = await resultOf('tx 1: \u00c3\u00a9', '\u00ff tx 1: \u00c3\u00a9');
    expect(verdict.verdict).toBe('valid');
  });
});
