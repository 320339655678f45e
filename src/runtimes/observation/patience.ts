/** Decides when a script has finished starting its cluster, although it may never end. */
import {
  ancestorsOf,
  hasCalled,
  type ObservedServer,
  type ProgramRun,
  sleepSecondsOf,
} from '../../core/model/observed-start.ts';

export interface StartState {
  readonly seconds: number;
  readonly news: number;
  readonly cpuSeconds: number;
  readonly runs: readonly ProgramRun[];
  readonly servers: readonly ObservedServer[];
}

/** How long nothing new must happen, in seconds. */
export const quietSeconds = { afterEnd: 4, whileRunning: 10, whileWaiting: 45 };
const sleepSecondsMax = 120;

export class Patience {
  #last: StartState = { seconds: 0, news: 0, cpuSeconds: 0, runs: [], servers: [] };
  #runsSeen = 0;
  #activeAt = 0;
  #pollingAt = -Infinity;
  readonly #sleeps = new Set<string>();

  isOver(state: StartState): boolean {
    const { seconds, news, runs, servers } = state;
    const last = this.#last;
    const isBuilding =
      servers.length === 0 && state.cpuSeconds - last.cpuSeconds > (seconds - last.seconds) / 4;
    if (news > last.news || isBuilding) this.#activeUntil(seconds);
    for (const run of runs.slice(this.#runsSeen)) {
      const sleep = sleepSecondsOf(run);
      if (sleep === undefined) {
        if (news === last.news && !isPartOf(run, servers)) this.#pollingAt = seconds;
        // The same sleep with nothing new in between is a loop that keeps the script alive.
      } else if (sleep <= sleepSecondsMax && !this.#sleeps.has(`${news} ${sleep}`)) {
        this.#sleeps.add(`${news} ${sleep}`);
        this.#activeUntil(seconds + sleep);
      }
    }
    this.#runsSeen = runs.length;
    this.#last = state;
    return seconds - this.#activeAt >= this.#quietSeconds(state);
  }

  #activeUntil(seconds: number): void {
    this.#activeAt = Math.max(this.#activeAt, seconds);
  }

  #quietSeconds({ seconds, runs, servers }: StartState): number {
    const others = runs.filter((run) => run.pids.size > 0 && !isPartOf(run, servers));
    const launchers = new Set(servers.flatMap(({ run }) => ancestorsOf(run)));
    const isPending = (run: ProgramRun): boolean =>
      servers.some(
        (server) =>
          hasCalled(run, server) || (run.program === server.run.program && !launchers.has(run)),
      );
    const isPolling = seconds - this.#pollingAt < quietSeconds.whileRunning;
    if (servers.length === 0 || isPolling || others.some(isPending))
      return quietSeconds.whileWaiting;
    return others.length === 0 ? quietSeconds.afterEnd : quietSeconds.whileRunning;
  }
}

const isPartOf = (run: ProgramRun, servers: readonly ObservedServer[]): boolean =>
  servers.some(({ family }) => family.includes(run));
