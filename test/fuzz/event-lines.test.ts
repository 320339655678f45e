/** No output of a node can break the recorder or its trace, and no cut can invent an event. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { logMappings } from '../../nodes/log-mappings/registry.ts';
import { eventLabels } from '../../nodes/patterns/registry.ts';
import { nodeId } from '../../src/core/model/ids.ts';
import { recordedNodes } from '../../src/run/events/recorder.fixture.ts';
import { damage, damaged } from './damage.ts';
import { fuzz } from './fuzzing.ts';

const events = {
  'leader-elected': [
    { log: /wählt term (?<generation>\d+)/ },
    { json: { msg: 'won' }, fields: { generation: { from: 'raft.term', radix: 16 } } },
  ],
};

const forms: readonly ((term: number) => string)[] = [
  (term) => `2026 wählt term ${term}\n`,
  (term) => `\u001b[32mwählt\u001b[0m term ${term}\r\n`,
  (term) => `{"dsp":"leader-elected","generation":${term}}\n`,
  (term) => `7 {"msg":"won","raft":{"term":"${term.toString(16)}"}}\n`,
];
const eventLine = fc
  .tuple(fc.constantFrom(...forms), fc.nat())
  .map(([form, term]) => ({ term, text: form(term) }));

test('kills and reads at any byte leave exactly the events of the whole lines', () => {
  const start = fc.record({
    lines: fc.array(eventLine),
    killedAt: fc.nat(300),
    readAt: fc.nat(300),
  });
  return fuzz(200, [fc.array(start, { maxLength: 4 })], (starts) => {
    using nodes = recordedNodes({ events });
    const expected = starts.flatMap(({ lines, killedAt, readAt }, index) => {
      const bytes = Buffer.from(lines.map(({ text }) => text).join('')).subarray(0, killedAt);
      nodes.log(bytes.subarray(0, readAt));
      nodes.log(bytes.subarray(readAt));
      nodes.recorder.onLaunch(nodeId(1));
      // A carriage return ends a line, even if the kill came before its line feed.
      const whole = lines.slice(0, bytes.toString().split(/\r\n?|\n/).length - 1);
      return whole.map(({ term }) => ({ generation: term, seen: { start: index + 1 } }));
    });
    expect(nodes.events()).toMatchObject(expected);
    expect(nodes.recorder.problems().filter(({ mustBeFixed }) => mustBeFixed)).toEqual([]);
  });
});

const anyValue = fc.oneof(fc.nat(), fc.constantFrom('n2', '__proto__', '1e999'), fc.jsonValue());
const anyEvent = fc.constantFrom(...eventLabels).chain(([name, { fields }]) => {
  const names = [...Object.keys(fields), 'group', 'node', 'seen', 'timeNs'];
  return fc
    .record(Object.fromEntries(names.map((field) => [field, anyValue])), { requiredKeys: [] })
    .map((values) => `${JSON.stringify({ dsp: name, ...values })}\n`);
});
const damagedLine = fc.tuple(eventLine, damage).map(([{ text }, how]) => damaged(text, how));

test('after any output the trace is readable, and the next event is recorded', () => {
  const output = fc.array(fc.oneof(anyEvent, damagedLine, fc.uint8Array()));
  return fuzz(300, [output, fc.constantFrom(...Object.keys(logMappings))], (pieces, logs) => {
    using nodes = recordedNodes({ events, logs });
    for (const piece of pieces) nodes.log(piece);
    nodes.log('\nwählt term 42\n');
    nodes.recorder[Symbol.dispose]();
    expect(nodes.events().at(-1)).toMatchObject({ generation: 42 });
    expect(nodes.events().filter(({ node }) => node !== 'n1')).toEqual([]);
  });
});
