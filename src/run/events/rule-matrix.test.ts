/** For each kind of rule, a log that just breaks it and one that just keeps it. */
import { expect, test } from 'vitest';
import { type EventRule, plannedRule } from '../../core/model/event-rules.ts';
import { ruleDescriptions } from '../../explain/rules.ts';
import { judgedInvariant } from '../../report/text/pattern-results.ts';
import { RuledNodes } from './rules.fixture.ts';

interface Cell {
  readonly rule: EventRule;
  log(nodes: RuledNodes, isBroken: boolean): Promise<void>;
}

const events = {
  began: { log: /began (?<key>\w+)/ },
  ended: { log: /ended (?<key>\w+) with (?<value>\d+)/ },
};

const cells: Readonly<Record<string, Cell>> = {
  'never-decreases': {
    rule: { neverDecreases: 'value', in: 'ended', by: 'key' },
    log: (nodes, isBroken) => nodes.log('n1', 'ended a with 7', `ended a with ${isBroken ? 6 : 7}`),
  },
  'never-changes': {
    rule: { neverChanges: 'value', in: 'ended', by: 'key' },
    async log(nodes, isBroken) {
      await nodes.log('n1', 'ended a with 7');
      await nodes.log('n2', `ended a with ${isBroken ? 8 : 7}`);
    },
  },
  'every-gets': {
    rule: { every: 'began', gets: 'ended', by: 'key' },
    async log(nodes, isBroken) {
      await nodes.log('n1', 'began a', 'began b');
      await nodes.wait(0.5);
      await nodes.log('n1', 'ended a with 0', `ended ${isBroken ? 'c' : 'b'} with 0`);
    },
  },
  'one-at-a-time': {
    rule: { oneAtATime: 'began', until: 'ended', by: 'key' },
    async log(nodes, isBroken) {
      await nodes.log('n1', 'began a');
      await nodes.log('n1', `ended ${isBroken ? 'b' : 'a'} with 0`);
      await nodes.log('n2', 'began a');
    },
  },
};

test.each(Object.keys(ruleDescriptions))(
  '%s catches a liar, and holds for its twin',
  async (kind) => {
    const cell = cells[kind];
    expect(cell && plannedRule('mine', cell.rule).kind, 'the kind needs a cell').toBe(kind);
    const outcomes = [];
    for (const isBroken of [true, false]) {
      using nodes = new RuledNodes(events, cell!.rule);
      await cell!.log(nodes, isBroken);
      await nodes.settle();
      outcomes.push(judgedInvariant(await nodes.result()).outcome);
    }
    expect(outcomes).toEqual(['violated', 'held']);
  },
);
