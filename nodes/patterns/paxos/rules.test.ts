import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { quorum } from '../quorum/quorum.ts';
import { logIndex, noEntry } from '../write-ahead-log/entry.ts';
import { acceptor, emptyAcceptor, type AcceptorChange } from './acceptor.ts';
import { ballot, ballots } from './ballot.ts';
import { chosenLog } from './chosen-log.ts';
import type { Accepted } from './messages.ts';
import { proposer } from './proposer.ts';

const members = ['n1', 'n2', 'n3'] as NodeId[];
const env = { trace: () => {} };

const value = (slot: number, of: number, command: string): Accepted<string> => ({
  slot: logIndex(slot),
  ballot: ballot(of),
  command,
});

describe('ballots', () => {
  test('of two members are never the same, and each is above all that were seen', () => {
    const taken = members.flatMap((member) => {
      const next = ballots(members, member);
      return [0, 1, 2, 3, 4, 5, 6].map((seen) => [
        next(ballot(seen)) % 3,
        seen,
        next(ballot(seen)),
      ]);
    });
    for (const [, seen, next] of taken) expect(next).toBeGreaterThan(seen!);
    expect(taken.map(([owner]) => owner)).toEqual([1, 2, 0].flatMap((one) => Array(7).fill(one)));
  });

  test('are as low as possible', () => {
    expect(members.map((member) => ballots(members, member)(ballot(4)))).toEqual([7, 5, 6]);
  });
});

describe('the acceptor', () => {
  const opened = () => {
    const written: AcceptorChange<string>[] = [];
    return { written, one: acceptor<string>(env, emptyAcceptor, (change) => written.push(change)) };
  };

  test('writes a promise before it counts, and accepts nothing of a lower ballot', () => {
    const { written, one } = opened();
    expect(one.promise(ballot(5))).toBe(true);
    expect(one.accept(value(1, 4, 'a'))).toBe(false);
    expect(written).toEqual([{ promised: 5 }]);
  });

  test('accepts values of the promised ballot and of higher ones', () => {
    const { written, one } = opened();
    one.promise(ballot(5));
    expect(one.accept(value(1, 5, 'a'))).toBe(true);
    expect(one.accept(value(1, 6, 'b'))).toBe(true);
    expect(one.promise(ballot(5))).toBe(false);
    expect(one.valueAt(logIndex(1))).toEqual(value(1, 6, 'b'));
    expect(written.length).toBe(4);
  });

  test('keeps a learned value when an older one arrives late', () => {
    const { one } = opened();
    one.promise(ballot(4));
    one.learn(value(1, 5, 'chosen'));
    expect(one.accept(value(1, 4, 'late'))).toBe(true);
    expect(one.valueAt(logIndex(1))).toEqual(value(1, 5, 'chosen'));
  });

  test('forgets values and never its promise', () => {
    const one = acceptor<string>(env, emptyAcceptor, () => {});
    for (const slot of [1, 2, 3]) one.accept(value(slot, 5, 'a'));
    one.forgetTo(logIndex(2));
    expect(one.save()).toEqual({ promised: 5, forgotten: 2, accepted: [value(3, 5, 'a')] });
  });
});

describe('the proposer', () => {
  const finish = (...found: readonly Accepted<string>[]) =>
    proposer()
      .valuesToFinish(found, logIndex(3), 'no-op')
      .map(({ slot, command }) => [slot, command]);

  test('proposes the value of the highest ballot again, and fills the gaps', () => {
    expect(finish(value(6, 2, 'old'), value(4, 2, 'a'), value(6, 3, 'new'))).toEqual([
      [4, 'a'],
      [5, 'no-op'],
      [6, 'new'],
    ]);
  });

  test('is free where nothing was accepted after its mark', () => {
    expect(finish()).toEqual([]);
    expect(finish(value(3, 9, 'a'))).toEqual([]);
  });

  test('takes a value for chosen when a majority has accepted it, and not before', () => {
    const isChosen = (...by: readonly string[]) =>
      proposer().isChosen(quorum(members), new Set(by as NodeId[]));
    expect(isChosen('n1', 'n3')).toBe(true);
    expect(isChosen('n3')).toBe(false);
  });
});

describe('the chosen log', () => {
  const logOf = (...accepted: readonly Accepted<string>[]) => {
    const applied: string[] = [];
    const one = acceptor<string>(env, { ...emptyAcceptor, accepted }, () => {});
    const log = chosenLog<string>(env, {
      acceptor: one,
      mark: noEntry,
      valuesKept: 10,
      nameOf: String,
      apply: ({ command }) => applied.push(command),
    });
    return { applied, log };
  };

  test("takes its own values for the chosen ones if they are of the leader's ballot", () => {
    const { applied, log } = logOf(value(1, 5, 'a'), value(2, 5, 'b'), value(3, 5, 'c'));
    log.follow(ballot(5), logIndex(2));
    expect(applied).toEqual(['a', 'b']);
  });

  test('waits for the values that it has of another ballot', () => {
    const { applied, log } = logOf(value(1, 5, 'a'), value(2, 4, 'stale'), value(3, 5, 'c'));
    log.follow(ballot(5), logIndex(3));
    expect(applied).toEqual(['a']);
    log.learn(value(2, 5, 'b'));
    log.follow(ballot(5), logIndex(3));
    expect(applied).toEqual(['a', 'b', 'c']);
  });
});
