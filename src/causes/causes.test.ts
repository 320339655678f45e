import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import type { Finding } from '../core/findings/verdict.ts';
import type { Entry } from '../core/history/entry.ts';
import { sourceLiteral } from '../core/text/literal.ts';
import { describeCause, faultCausesIn } from './cause.ts';
import { scenarioSource, type ScriptStatement } from './script.ts';
import { suggestScenario } from './suggestion.ts';
import { suspectsOf } from './suspects.ts';
import { translateCauses } from './translate.ts';

const order = ['n1', 'n2', 'n3'];

/** Marks are 100 entries and one second apart. */
const marksOf = (...parts: object[][]): Entry[] =>
  parts
    .flat()
    .map((mark, at) => Object.assign({ index: at * 100, timeNs: at * 1e9 }, mark) as Entry);
const step = (id: string) => [
  { process: 'phase', type: 'info', f: 'sweep-step', value: { id, fault: id.split(':')[0] } },
];
const operation = (family: string, f: string, value: object, evidence: object) => [
  { process: `nemesis:${family}`, type: 'invoke', f, value },
  { process: `nemesis:${family}`, type: 'ok', f, value: { ...value, evidence } },
];
const start = (family: string, node: string, evidence: object = {}) =>
  operation(family, 'start', { target: 'one', order }, { after: { [node]: 'dead' }, ...evidence });
const stop = (family: string) => operation(family, 'stop', {}, {});
const killStep = (id: string, node: string) => [
  ...step(id),
  ...start('kill', node),
  ...stop('kill'),
];
const findingIn = (id: string, ...entries: number[]): Finding => ({
  type: 'lost-write',
  kind: 'safety',
  summary: '',
  step: id,
  entries,
});
const bodyOf = (statements: ScriptStatement[]): string[] =>
  scenarioSource({ name: 'a', repeat: 1, statements }).match(/(?<=^ {4}).*/gm)!;

const kills = marksOf(step('calm'), killStep('a', 'n1'), killStep('b', 'n2'), killStep('c', 'n1'));

test('relates the earlier steps that touched the same node, and no others', () => {
  const { own, related } = suspectsOf(findingIn('c', 1550), kills);
  expect([own.map(describeCause), related.map(describeCause)]).toEqual([['c'], ['a']]);
});

test('blames the step of a write that is missed in a later one', () => {
  expect(suggestScenario(findingIn('c', 1550, 650), kills)?.steps).toEqual(['b', 'c']);
});

test('suspects no step after a finding in the calm one', () => {
  expect(suggestScenario(findingIn('calm', 50), kills)?.steps).toEqual([]);
});

test('names the crash state that came last before the finding', () => {
  const at = 'before-sync:wal';
  const crashes = ['zeros', 'torn', 'holes'].map((state) =>
    start('crash-point', 'n1', { at, state }),
  );
  const { prefix } = suspectsOf(findingIn(at, 550), marksOf(step('calm'), step(at), ...crashes));
  expect(prefix.map(describeCause)).toEqual([`${at}@zeros`, `${at}@torn`]);
});

test('names the point of a single crash', () => {
  const crash = operation('crash-point', 'start', { target: 'all', at: 'before-sync:wal' }, {});
  const [cause] = faultCausesIn(marksOf(crash));
  expect(describeCause(cause!)).toBe('crash-point all at before-sync:wal');
});

test('keeps overlaps, names roles, and waits for writes only while a majority works', () => {
  const marks = marksOf(
    start('pause', 'n2', { leader: 'n2' }),
    start('kill', 'n1', { leader: 'n3' }),
    stop('pause'),
    stop('kill'),
  );
  const writes = Array.from({ length: 100 }, (_, at) => ({ from: 5 * at + 1, to: 5 * at + 2 }));
  expect(bodyOf(translateCauses(faultCausesIn(marks), { marks, writes }))).toEqual([
    'const leader = await cluster.leader();',
    'const followerA = await cluster.follower();',
    'await cluster.pause(leader);',
    'await until.newLeader(leader);',
    'await until.writes(20);',
    'await cluster.kill(followerA);',
    'await until.elapsed(1);',
    "await cluster.heal('pause');",
    'await until.elapsed(1);',
    'await cluster.heal();',
  ]);
});

test.each(["it's", 'a"b\\', '`${a}`', 'a\nb\u2028', '__proto__'])('quotes %j', (text) => {
  const value = { [text]: [text, 1, null] };
  expect(JSON.stringify(runInNewContext(`(${sourceLiteral(value)})`))).toBe(JSON.stringify(value));
});

test('writes only the names of roles as variables', () => {
  const variable = 'exit()';
  const binding = { leader: variable, followers: [variable] };
  expect(bodyOf([binding, { call: 'cluster.kill', args: [{ variable }] }])).toEqual([
    "await cluster.kill({ variable: 'exit()' });",
  ]);
});

test('an earlier step that hit nothing does not end the round', () => {
  const ended = [{ process: 'phase', f: 'sweep-step-ended', value: { missed: 'no leader' } }];
  const marks = marksOf(step('calm'), step('a'), ended, step('b'), ended);
  expect(bodyOf(translateCauses(suspectsOf(findingIn('b'), marks).prefix, { marks }))).toEqual([
    "await step('a', { optional: true });",
    "await step('b');",
  ]);
});
