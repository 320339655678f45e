import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import type { EventMatcher } from '../../core/model/system-events.ts';
import { redactionScope, redactor } from '../../redaction/current.ts';
import { redactTraces } from '../../store/redact-traces.ts';
import { traceEnds } from '../../store/trace-ends.ts';
import { readTraces } from '../../store/traces.ts';
import { recordedNodes } from './recorder.fixture.ts';

const n1 = nodeId(1);
const events = { 'leader-elected': { log: /^leads term (?<generation>\d+)$/g } };
const voteFor = (to: string): string => `{"dsp":"vote-granted","generation":1,"to":${to}}\n`;
const applied = (digest: string): string =>
  `{"dsp":"entry-applied","index":1,"generation":1,"digest":${digest}}\n`;

describe('lines', () => {
  test("one that a kill cut off is dropped, and the next start's first line is read", () => {
    using nodes = recordedNodes({ events });
    nodes.log('leads term 11\nleads term 1');
    nodes.recorder.onLaunch(n1);
    nodes.log('leads term 13\n');
    expect(nodes.events()).toMatchObject([
      { generation: 11, seen: { start: 1, line: 1 } },
      { generation: 13, seen: { start: 2, line: 2 } },
    ]);
  });

  test('one that arrives in pieces is joined within its stream', () => {
    using nodes = recordedNodes({ events });
    nodes.log('leads term 1');
    nodes.log('\ufeff\u001b[1mleads\u001b[0m term 5\r\n', 'n1/stdout.log');
    nodes.log('2\n');
    expect(nodes.events()).toMatchObject([
      { generation: 5, seen: { stream: 'stdout', text: 'leads term 5' } },
      { generation: 12, seen: { stream: 'stderr' } },
    ]);
  });

  test('one may end in a bare carriage return, or in both ends with a read between them', () => {
    using nodes = recordedNodes({ events });
    nodes.log('leads term 1\rleads term 2\r');
    nodes.log('\nleads term 3\n');
    expect(nodes.events().map(({ seen }) => seen!.line)).toEqual([1, 2, 3]);
  });

  test('a huge one is skipped with a note', () => {
    using nodes = recordedNodes({ events });
    nodes.log(`${'x'.repeat(2 ** 17)}leads term 1\nleads term 2\n`);
    expect(nodes.events()).toMatchObject([{ generation: 2, seen: { line: 2 } }]);
    expect(nodes.recorder.problems()).toMatchObject([{ mustBeFixed: false }]);
  });

  test('a truncated log is read from its beginning, even if it has grown again', () => {
    using nodes = recordedNodes({ events });
    nodes.log('leads term 1\n');
    truncateSync(join(nodes.runFolder, 'nodes/n1/stderr.log'));
    nodes.log('leads term 200\n');
    expect(nodes.events()).toMatchObject([{ generation: 1 }, { generation: 200 }]);
    expect(nodes.recorder.problems()[0]!.summary).toContain('overwrote its log');
  });

  test('a log without events is reported', () => {
    using nodes = recordedNodes({ events });
    expect(nodes.recorder.problems()[0]!.summary).toContain('not to a file');
  });
});

test.each<[string, EventMatcher | EventMatcher[]]>([
  ['epoch 0x1a', { log: /epoch (?<generation>\w+)/ }],
  [
    'epoch 1a',
    { log: /epoch (?<epoch>\w+)/, fields: { generation: { from: 'epoch', radix: 16 } } },
  ],
  [
    'zxid 0x1a00000007',
    { log: /(?<zxid>0x\w+)/, fields: { generation: ({ zxid }) => BigInt(zxid!) >> 32n } },
  ],
  ['elected', { log: 'elected', fields: { generation: 26 } }],
  [
    '{"msg":"won","raft":{"term":26}}',
    { json: { msg: 'won' }, fields: { generation: { from: 'raft.term' } } },
  ],
  ['12:00 {main} {"msg":"won 26"}', { json: { msg: /won (?<generation>\d+)/ } }],
  [
    'won 26',
    [
      { log: /got (?<generation>\d+)/ },
      { log: /won (?<generation>\d+)/ },
      { log: /(?<generation>\d)/ },
    ],
  ],
  ['12:00 INFO {"time": 1, "dsp": "leader-elected", "generation": "26"}', []],
])('reads the generation from %s', (line, matcher) => {
  using nodes = recordedNodes({ events: { 'leader-elected': matcher } });
  nodes.log(`{"msg":"lost","user":{"dsp":"x"}}\n${line}\n`);
  expect(nodes.events()).toMatchObject([{ event: 'leader-elected', generation: 26 }]);
  expect(nodes.recorder.problems()).toEqual([]);
});

test.each([
  ['{"dsp":"leader-elcted","generation":1}', 'did you mean leader-elected?'],
  ['{"dsp":"leader-elected","term":1}', 'lacks the field generation'],
  ['{"dsp":"leader-elected","generation":""}', 'is not a number'],
  ['{"dsp":"leader-elected","generation":9007199254740993}', 'too large'],
  ["{'dsp': 'leader-elected', 'generation': 1}", 'valid JSON'],
  [voteFor('2').trim(), 'names "2", which identifies no node'],
])('reports %s, and marks the gap in the trace', (line, reason) => {
  using nodes = recordedNodes();
  nodes.log(`${line}\n${line}\n`);
  const [problem] = nodes.recorder.problems();
  expect(problem).toEqual({ summary: expect.stringContaining(reason), mustBeFixed: true });
  expect(problem!.summary).toContain('nodes/n1/stderr.log:1 and 1 more');
  expect(nodes.events()).toEqual([]);
  expect(nodes.events('line-skipped')).toHaveLength(1);
});

describe('members', () => {
  test('are known by address and by declared id', () => {
    using nodes = recordedNodes({ memberId: ({ index }) => index });
    nodes.log(voteFor('2') + voteFor('"http://n2:2380"'));
    expect(nodes.events()).toMatchObject([{ to: 'n3' }, { to: 'n2' }]);
  });

  test('events wait in order for a 64-bit id that another log reveals later', () => {
    using nodes = recordedNodes({ memberId: /I am (?<id>\d+)/ });
    nodes.log(voteFor('18446744073709551615') + voteFor('"n1"'));
    nodes.log('I am 18446744073709551614\n', 'n2/stdout.log');
    nodes.log('I am 18446744073709551615\n', 'n3/stdout.log');
    expect(nodes.events()).toMatchObject([{ to: 'n3' }, { to: 'n1' }]);
  });

  test('an id that several nodes claim identifies none', () => {
    using nodes = recordedNodes({ memberId: () => 1 });
    nodes.log(voteFor('1'));
    expect(nodes.recorder.problems()).toMatchObject([{ mustBeFixed: true }]);
  });
});

test('a shard becomes the group, and an emptied disk counts from the next start', () => {
  using nodes = recordedNodes();
  nodes.recorder.onDiskEmptied(n1);
  nodes.log('{"dsp":"leader-elected","generation":1,"group":0}\n');
  nodes.recorder.onLaunch(n1);
  expect(nodes.events().map(({ seen }) => [seen!.group, seen!.disk])).toEqual([['/0', undefined]]);
  expect(nodes.events('started')[1]).toMatchObject({ incarnation: 1, seen: { start: 2, disk: 1 } });
});

test('a status that was requested before a restart is dropped', () => {
  using nodes = recordedNodes();
  const beforeNs = nodes.clock.now();
  nodes.recorder.onLaunch(n1);
  for (const [generation, sinceNs] of [beforeNs, nodes.clock.now()].entries())
    nodes.recorder.record(
      n1,
      { event: 'leader-elected', generation },
      { source: 'status', sinceNs },
    );
  expect(nodes.events()).toMatchObject([{ generation: 1 }]);
});

test('redaction keeps equal fields equal, different ones different, and the trace whole', () => {
  using _scope = redactionScope();
  using nodes = recordedNodes();
  const secrets = ['k7Qz9Xw2Lm4Rv8Tn5Bp3', 'p3Bn5Tv8Rm4Lw2Xz9Qk7', 'k7Qz9Xw2Lm4Rv8Tn5Bp3'];
  for (const secret of secrets) {
    nodes.log(applied(`"${secret}"`));
    redactor().addSecret(secret);
  }
  traceEnds(nodes.runFolder, { nodes: 3 })[Symbol.dispose]();
  for (const file of redactTraces(nodes.runFolder)) file.commit();
  const entries = readTraces(nodes.runFolder, { nodes: 3 }).of('entry-applied');
  expect(Array.from(entries, ({ digest }) => digest)).toEqual([
    '[secret-1]',
    '[secret-2]',
    '[secret-1]',
  ]);
});

test('groups that no two nodes share are a blind spot', () => {
  using nodes = recordedNodes();
  const lead = (node: string, group: string): void =>
    nodes.log(`{"dsp":"leader-elected","generation":1,"group":"${group}"}\n`, `${node}/stderr.log`);
  lead('n1', 'a');
  lead('n2', 'b');
  expect(nodes.recorder.problems()[0]!.summary).toContain('no two of n1, n2 gave the same `group`');
  lead('n2', 'a');
  expect(nodes.recorder.problems()).toEqual([]);
});
