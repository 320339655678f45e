/**
 * The `leaks` checker: once clients are idle, no node holds more resources than its limits allow.
 *
 * It reads the mark `nodes-hold`, which a run records after its final reads if the nodes report
 * what they hold. A sweep may record one earlier. A leak loses no data, but it eventually crashes
 * the node, so it counts as a violation of liveness.
 */
import { marksIn } from '../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import { messageTitle } from '../src/core/text/log-message.ts';
import type { Held } from '../src/core/seams/system.ts';
import { type Finding, invalid, valid } from '../src/core/findings/verdict.ts';
import type { NamedChecker } from './spec.ts';

/** The `f` of the mark, whose value is `HeldByNodes`. */
export const nodesHold = 'nodes-hold';

/** The count and limit of each resource, by node and then by the resource's name. */
export type HeldByNodes = Readonly<Record<string, Readonly<Record<string, Held>>>>;

export const isLeak = ({ count, max }: Held): boolean => count > max;

/** `valid` for nodes that do not report what they hold. */
export const leaks: NamedChecker = {
  name: 'leaks',
  description: 'once no client sends requests, no node holds more than its limits allow',
  spec: { checker: 'leaks' },
  check({ history }) {
    const mark = marksIn(history).find(
      ({ process, f }) => process === phaseProcess && f === nodesHold,
    );
    const findings = mark === undefined ? [] : leaksIn(mark);
    return {
      checker: 'leaks',
      verdict: findings.length === 0 ? valid : invalid('liveness'),
      summary:
        findings[0]?.summary ??
        (mark === undefined
          ? 'no node reported what it holds'
          : 'at the end no node held more than its limits allow'),
      findings,
    };
  },
};

const leaksIn = ({ index, value }: Entry): readonly Finding[] =>
  Object.entries((value ?? {}) as HeldByNodes).flatMap(([node, held]) =>
    Object.entries(held ?? {})
      .filter(([, each]) => each && isLeak(each))
      .map(([what, { count, max }]) => ({
        type: 'leak',
        title: messageTitle(what),
        kind: 'liveness' as const,
        summary: `${node} still held ${count} ${what} after the load ended; the limit is ${max}`,
        entries: [index],
        details: { node, what, count, max },
      })),
  );
