/**
 * Checks that a healed cluster returns to normal. A follower that is sent one snapshot after
 * another seems to catch up, and one leader after another may each serve a few requests.
 *
 * Only what has happened unusually often in a step is watched, and only until it pauses.
 */
import { counted } from '../../../checkers/claims/shown.ts';
import { describeExit, isCoveredExit } from '../../../checkers/exit-marks.ts';
import { fields } from '../../core/data/fields.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { BreachType } from '../../core/model/sweep.ts';
import { snapshotInstalled } from '../../core/model/system-events.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { restartDelayMsMax } from '../../runtimes/exits.ts';
import type { StepControls } from '../controls.ts';

/** A fault explains fewer occurrences than this. A new leader often takes two elections. */
const suspiciousCountOf = ({ name }: Counter): number => (name === snapshotInstalled ? 2 : 3);
/** Events of the load come in bursts, and faster in a surge. */
const calmRateFactor = 5;
/** A bound of a few seconds may be over before a cluster has had its last usual election. */
const windowsMin = 5;

/** Something that can be counted, and that should not go on without a fault. */
interface Counter {
  readonly role: RoleNodes;
  readonly type: BreachType;
  /** Its name in the calm rates. A node that did not log it then may be the leader by now. */
  readonly name: string;
  /** No fault explains it, so occurrences that are too few for one step count in the next. */
  readonly addsUp?: true;
  /** How much longer than a failover one repetition may take. */
  extraSeconds?(): number;
  read(): Promise<number>;
  describe(count: number): string;
}

export class RepetitionWatch {
  readonly #controls: StepControls;
  #counters: readonly Counter[];
  /** The counts when the last step ended. */
  readonly #counts = new Map<Counter, number>();
  #seconds: () => number;
  /** The highest count per second in the calm step, by name. */
  readonly #calmRates = new Map<string, number>();

  constructor(controls: StepControls) {
    this.#controls = controls;
    this.#counters = controls.environment.faultRoles.flatMap((role) => countersOf(controls, role));
    this.#seconds = controls.stopwatch();
  }

  /** The declared events that occurred in the calm step. */
  get eventsOfCalm(): string[] {
    return this.#controls.environment.eventNames.filter((name) => this.#calmRates.has(name));
  }

  /** Measures how often things happen during `calm`. */
  async measure(calm: () => Promise<void>): Promise<void> {
    await this.#takeGains();
    await calm();
    const seconds = this.#seconds();
    for (const [{ name }, gain] of await this.#takeGains())
      if (gain > 0)
        this.#calmRates.set(name, Math.max(gain / seconds, this.#calmRates.get(name) ?? 0));
  }

  /** Call it after a recovery, under the usual load. */
  async afterStep(): Promise<void> {
    const seconds = this.#seconds();
    const suspects = [...(await this.#takeGains())].filter(
      ([counter, gain]) => gain >= suspiciousCountOf(counter) + this.#usualCount(counter, seconds),
    );
    if (suspects.length === 0) return;
    await Promise.all(suspects.map(([counter]) => this.#watch(counter)));
    await this.#takeGains();
  }

  async #watch(counter: Counter): Promise<void> {
    const controls = this.#controls;
    const { environment, timings } = controls;
    const isCertain = counter.type !== 'repeating-event';
    const windowSeconds = timings.outageSeconds(counter.role) + (counter.extraSeconds?.() ?? 0);
    const patience = isCertain ? timings.recoverySecondsMax() : environment.recoveryBoundSeconds;
    const seconds = controls.stopwatch();
    const first = await counter.read();
    let count = first;
    while (seconds() < Math.max(patience, windowsMin * windowSeconds)) {
      const wanted = count + 1 + this.#usualCount(counter, windowSeconds);
      const hasRecurred = async (): Promise<boolean> => {
        count = await counter.read();
        return count >= wanted || controls.mustStop();
      };
      if (!(await controls.waitFor(hasRecurred, windowSeconds, 200)) || controls.mustStop()) return;
    }
    // Each is reported once, or a sweep that keeps going would wait for it after every step.
    this.#counters = this.#counters.filter(({ name }) => name !== counter.name);
    const summary = `${counter.describe(count - first)} in ${Math.round(seconds())} s without a fault, and did not stop`;
    environment.reportBreach(counter.type, counter.role, summary, isCertain);
  }

  #usualCount({ name }: Counter, seconds: number): number {
    return calmRateFactor * (this.#calmRates.get(name) ?? 0) * seconds;
  }

  /** How much each counter has grown since the last call. */
  async #takeGains(): Promise<Map<Counter, number>> {
    const gains = new Map<Counter, number>();
    for (const counter of this.#counters) {
      const count = await counter.read();
      const gain = count - (this.#counts.get(counter) ?? count);
      gains.set(counter, gain);
      const isCarriedOver = counter.addsUp && gain < suspiciousCountOf(counter);
      this.#counts.set(counter, isCarriedOver ? count - gain : count);
    }
    this.#seconds = this.#controls.stopwatch();
    return gains;
  }
}

function countersOf(controls: StepControls, role: RoleNodes): Counter[] {
  const { environment } = controls;
  const mustCatchUp = environment.promises.catchUp !== false;
  const ofEvents = environment.eventNames.flatMap((name) =>
    role.nodes.map((node): Counter => ({
      role,
      name,
      type: name === snapshotInstalled && mustCatchUp ? 'snapshot-loop' : 'repeating-event',
      read: async () => environment.countEvent(name, [node]) ?? 0,
      describe: (count) => `${node} logged ${name} ${counted(count, 'time')}`,
    })),
  );
  const ofElections = role.nodes.length > 1 ? [electionsOf(controls, role)] : [];
  return [...ofEvents, ...ofElections, restartsOf(controls, role)];
}

/** Counts what a restart policy covers. A periodic worker exits with 0 after each round. */
function restartsOf({ environment }: StepControls, role: RoleNodes): Counter {
  const exits: Entry[] = [];
  environment.listeners.add((entry) => {
    if (!isCoveredExit(entry)) return;
    const { node, how } = fields(entry.value);
    if (how !== 'exit code 0' && role.nodes.some((each) => each === node)) exits.push(entry);
  });
  return {
    role,
    name: `restarts of ${role.name}`,
    type: 'restart-loop',
    addsUp: true,
    extraSeconds: () => environment.startSeconds() + restartDelayMsMax / 1000,
    read: async () => exits.length,
    describe(count) {
      const { node, cause } = describeExit(exits.at(-1)!);
      return `${node} crashed (${cause}), and was restarted ${counted(count, 'time')}`;
    },
  };
}

/** Counts by the generation that a leader reports, so a candidate that never wins adds nothing. */
function electionsOf({ environment }: StepControls, role: RoleNodes): Counter {
  let generation = 0;
  return {
    role,
    name: `elections of ${role.name}`,
    type: 'election-loop',
    async read() {
      const statuses = await Promise.all(role.nodes.map((node) => environment.statusOf(node)));
      for (const status of statuses)
        if (status?.role === 'leader') generation = Math.max(generation, status.generation);
      return generation;
    },
    describe: (count) => `the leader's generation rose by ${count}`,
  };
}
