/**
 * Asks other nodes for their hosts' clocks. Each question uses a separate connection, because nodes
 * of the core accept no other messages from data nodes.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Env } from '../sdk/env.ts';
import type { Connection } from '../sdk/network.ts';
import type { ClockAnswer, ClockQuestion } from '../sdk/wire.ts';

/** A connection with this many unanswered questions is replaced: a cut link looks open. */
const unansweredMax = 10;

interface Line {
  readonly connection: Connection;
  unanswered: number;
}

/** Returns a function that asks a node; `receive` gets the answers. */
export function askClocks(
  env: Env,
  receive: (from: NodeId, answer: ClockAnswer) => void,
): (to: NodeId, askedMs: number) => void {
  const lines = new Map<NodeId, Line>();
  const dial = (to: NodeId): Line => {
    const line: Line = {
      connection: env.network.connect(to, {
        opened: () => {},
        frame(frame) {
          if (frame.kind !== 'clock-answer') return;
          line.unanswered = 0;
          receive(to, frame as ClockAnswer);
        },
        closed: () => lines.delete(to),
      }),
      unanswered: 0,
    };
    lines.set(to, line);
    return line;
  };
  return (to, askedMs) => {
    const line = lines.get(to) ?? dial(to);
    const question: ClockQuestion = { kind: 'clock', askedMs };
    line.connection.send(question);
    if (++line.unanswered < unansweredMax) return;
    line.connection.close();
    lines.delete(to);
  };
}
