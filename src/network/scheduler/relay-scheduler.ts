/** The gate in the relay. It decides locally, so a statement costs no call to the controller. */
import { setImmediate, setTimeout } from 'node:timers/promises';
import { isServiceCall } from '../../core/protocols/registry.ts';
import type { StatementScheduler, RaceStep } from '../../core/seams/statement-scheduler.ts';
import type { OpenExchange, Policy } from '../wire/policy.ts';
import type { ScheduledChannel } from './channel.ts';
import { ScheduledExecution } from './execution.ts';
import { TrafficProfile } from './traffic-profile.ts';

const stepMsMax = 200;

export class RelayScheduler {
  /** By connection. Those of clients and probes are not among them. */
  readonly channels = new Map<number, ScheduledChannel>();
  execution: ScheduledExecution | undefined;
  readonly #habits = new TrafficProfile();
  #isLearning = false;
  #originNs = 0;

  readonly policy: Policy = {
    mayFail: (_, connection) => this.execution !== undefined && this.channels.has(connection),
    error: (_, request, conflicts) => {
      const channel = this.channels.get(request.exchange.connection);
      return channel && this.execution?.errorFor(channel, request, conflicts);
    },
  };

  readonly api: StatementScheduler = {
    learn: async (isOn) => {
      this.#isLearning = isOn;
      // A long poll may outlast the whole period.
      for (const { tap } of isOn ? [] : this.channels.values())
        for (const { exchange } of tap.open)
          if (isServiceCall(exchange.protocol)) this.#habits.learnIdle(exchange);
    },
    begin: async (originNs, disturbance) => {
      this.execution?.end(originNs);
      this.#originNs = originNs;
      this.execution = new ScheduledExecution(this.channels, this.#habits, disturbance);
    },
    announce: async (requests) => this.execution?.announce(requests) ?? null,
    responded: async (actor) => {
      const owner = this.execution?.recording.owners.findLast((each) => each.actor === actor);
      if (owner) owner.respondedMs = performance.now();
      this.execution?.recording.touch(owner);
    },
    advance: async (blocked) => {
      const { execution } = this;
      let step: RaceStep = { isSecondDue: false, isOver: true, queries: [] };
      if (execution?.turns === undefined) return step;
      const { turns, recording } = execution;
      const second = recording.owners.find(({ isSent }) => !isSent);
      turns.noteBlocked(blocked);
      await until(stepMsMax, () => {
        if (!turns.isOver) turns.step();
        execution.pump();
        const { isOver } = turns;
        step = { isSecondDue: second?.isSent === true, isOver, queries: turns.lockQueries() };
        return step.isSecondDue || isOver || step.queries.length > 0;
      });
      return step;
    },
    awaitQuiet: (ms, msMax) => until(msMax, () => this.execution?.isQuiet(ms) ?? true),
    awaitTransactions: (msMax) =>
      until(msMax, () => this.execution?.haveTransactionsEnded() !== false),
    end: async () => {
      const traffic = this.execution?.end(this.#originNs);
      this.execution = undefined;
      return traffic ?? { statements: [], hasFired: false, unread: [] };
    },
  };

  ended(channel: ScheduledChannel, request: OpenExchange): void {
    if (this.#isLearning) this.#habits.learnIdle(request.exchange);
    this.execution?.ended(channel, request);
  }
}

async function until(msMax: number, isDone: () => boolean): Promise<boolean> {
  for (const endMs = performance.now() + msMax; !isDone();) {
    if (performance.now() >= endMs) return false;
    await setTimeout(1);
    // After a stall of this process, data that has not been read yet would look like silence.
    await setImmediate();
  }
  return true;
}
