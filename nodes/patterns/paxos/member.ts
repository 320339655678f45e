/** A member of a Paxos log: the parts that it consists of in every role. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import type { TimeoutBounds } from '../heartbeat/failure-detector.ts';
import type { Quorum } from '../quorum/quorum.ts';
import type { Acceptor } from './acceptor.ts';
import type { NextBallot } from './ballot.ts';
import type { CatchingUp } from './catching-up.ts';
import type { ChosenLog } from './chosen-log.ts';
import type { Journal } from './journal.ts';
import type { PaxosMessage } from './messages.ts';
import type { Proposer } from './proposer.ts';

export interface PaxosMember<Command> {
  readonly env: Env;
  /** All members but this one. */
  readonly others: readonly NodeId[];
  readonly quorum: Quorum;
  readonly nextBallot: NextBallot;
  readonly acceptor: Acceptor<Command>;
  readonly proposer: Proposer;
  readonly journal: Pick<Journal<Command>, 'sync'>;
  readonly chosen: ChosenLog<Command>;
  readonly catchingUp: CatchingUp<Command>;
  /** Proposed for a slot that must be filled and has no value. */
  readonly noOp: Command;
  /** Identifies a command in traces. */
  readonly nameOf: (command: Command) => string;
  readonly heartbeatMs: number;
  readonly election: TimeoutBounds;
  /** Requests are refused while this many wait for a slot. */
  readonly queuedRequestsMax: number;
  /** Delivers the message immediately or not at all. */
  readonly send: (to: NodeId, message: PaxosMessage<Command>) => void;
}

/**
 * How many slots after the last applied one may have values that are not known to be chosen. This
 * bounds the size of a promise, which contains the values of at most twice as many slots and has to
 * fit into one network frame.
 */
export const slotsOpenMax = 32;
