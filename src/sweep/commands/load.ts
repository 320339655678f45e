/**
 * Starts the commands in turn, as far as their kinds let them overlap. Each run is an operation of
 * a client thread, so the history and the report show it.
 */
import type { Client } from '../../core/seams/client.ts';
import type { DriverRequest } from '../driver.ts';
import type { StepControls } from '../controls.ts';
import type { CommandResult } from './runner.ts';
import type { CommandSettings } from './settings.ts';
import { isLoad, type TestCommand } from './template.ts';

type Run = (command: TestCommand, stop: AbortSignal) => Promise<CommandResult>;

export class CommandLoad {
  /** Called with the result of every run. */
  readonly listeners = new Set<(result: CommandResult) => void>();
  /** A run was cut off, so what it has left may not add up. */
  hasKilled = false;
  readonly #controls: StepControls;
  readonly #settings: CommandSettings;
  readonly #run: Run;
  /** By thread. */
  readonly #open = new Map<number, TestCommand>();
  readonly #requested: TestCommand[] = [];
  #drivers: readonly TestCommand[] = [];
  #watchers: readonly TestCommand[] = [];
  #turns = { drivers: 0, watchers: 0 };
  #dueMs = 0;
  #stop = new AbortController();

  constructor(controls: StepControls, settings: CommandSettings, run: Run) {
    this.#controls = controls;
    this.#settings = settings;
    this.#run = run;
    controls.driver.borrower = (free) => this.#nextRequest(free);
  }

  get isIdle(): boolean {
    return this.#open.size + this.#requested.length === 0;
  }

  /** Repeats these commands until `drain`. */
  repeat(commands: readonly TestCommand[]): void {
    const { concurrency } = this.#settings;
    const load = this.#controls.random.shuffle(commands.filter(isLoad));
    const ofKind = Object.groupBy(load, ({ kind }) =>
      kind === 'anytime' ? 'watchers' : 'drivers',
    );
    const { drivers = [], watchers = [] } = ofKind;
    // Enough parallel drivers follow each other to overlap between the exclusive ones.
    const parallel = drivers.filter(({ kind }) => kind === 'parallel_driver');
    this.#drivers = [
      ...Array.from({ length: concurrency }, () => parallel).flat(),
      ...drivers.filter((each) => !parallel.includes(each)),
    ];
    this.#watchers = watchers;
    this.#turns = { drivers: 0, watchers: 0 };
  }

  /** Starts the command once, beside those that repeat. */
  start(command: TestCommand): void {
    this.#requested.push(command);
  }

  /** Whether the command runs, or is about to. */
  isRunning(command: TestCommand): boolean {
    return [...this.#open.values(), ...this.#requested].includes(command);
  }

  /** Lets a command that `start` has started end, while the others go on, and then drains. */
  async drainAfter(command: TestCommand, secondsMax: number): Promise<void> {
    const hasEnded = await this.#controls.waitFor(() => !this.isRunning(command), secondsMax);
    await this.drain(hasEnded ? secondsMax : 0);
  }

  /** Starts no further run, and kills those that have not ended in time. */
  async drain(secondsMax = Infinity): Promise<void> {
    this.#drivers = [];
    this.#watchers = [];
    if (await this.#controls.waitFor(() => this.isIdle, secondsMax)) return;
    this.#stop.abort();
    await this.#controls.lastUntil(() => this.isIdle, Infinity);
    this.#stop = new AbortController();
  }

  /** The load must be idle. */
  async runAlone(command: TestCommand, secondsMax?: number): Promise<CommandResult> {
    const [result] = await this.collect(async () => {
      this.start(command);
      await this.drain(secondsMax);
    });
    return result!;
  }

  /** Resolves with the results of the runs that end during `work`. */
  async collect(work: () => Promise<void>): Promise<CommandResult[]> {
    const results: CommandResult[] = [];
    const keep = (result: CommandResult): void => void results.push(result);
    this.listeners.add(keep);
    await work().finally(() => this.listeners.delete(keep));
    return results;
  }

  /** Runs each command at least once, and goes on for at least `secondsMin`. */
  async round(
    commands: readonly TestCommand[],
    secondsMin: number,
    hangSeconds: number,
  ): Promise<CommandResult[]> {
    const seconds = this.#controls.stopwatch();
    return this.collect(async () => {
      this.repeat(commands);
      const haveBegun = (): boolean =>
        this.#turns.drivers >= this.#drivers.length &&
        this.#turns.watchers >= this.#watchers.length &&
        seconds() >= secondsMin;
      await this.#controls.lastUntil(haveBegun, hangSeconds * (1 + this.#drivers.length));
      await this.drain(hangSeconds);
    });
  }

  clientOf(thread: number): Client {
    return {
      invoke: async (_operation, signal) => {
        const stop = AbortSignal.any([signal, this.#stop.signal]);
        const result = await this.#run(this.#open.get(thread)!, stop);
        const { failure, wasKilled } = result;
        this.hasKilled ||= wasKilled;
        for (const listener of this.listeners) listener(result);
        return failure === undefined
          ? { type: 'ok', value: null }
          : { type: 'info', error: failure };
      },
      close: async () => {},
    };
  }

  #nextRequest([thread]: readonly number[]): DriverRequest | undefined {
    if (thread === undefined) return undefined;
    const command = this.#requested.shift() ?? this.#nextInTurn();
    if (command === undefined) return undefined;
    this.#open.set(thread, command);
    return {
      operation: { f: command.name, value: null, thread },
      onCompletion: () => void this.#open.delete(thread),
    };
  }

  #nextInTurn(): TestCommand | undefined {
    const nowMs = performance.now();
    if (nowMs < this.#dueMs) return undefined;
    const command = this.#nextWatcher() ?? this.#nextDriver();
    if (command !== undefined) this.#dueMs = nowMs + 1000 / this.#settings.startsPerSecond;
    return command;
  }

  /** A quick one gets every other start, so that it does not crowd out the drivers. */
  #nextWatcher(): TestCommand | undefined {
    const watchers = this.#watchers;
    const isOpen = this.#open.values().some(({ kind }) => kind === 'anytime');
    const isAhead = this.#turns.watchers > this.#turns.drivers && this.#mayStartDriver();
    if (watchers.length === 0 || isOpen || isAhead) return undefined;
    return watchers[this.#turns.watchers++ % watchers.length];
  }

  #nextDriver(): TestCommand | undefined {
    if (!this.#mayStartDriver()) return undefined;
    return this.#drivers[this.#turns.drivers++ % this.#drivers.length];
  }

  #mayStartDriver(): boolean {
    const next = this.#drivers[this.#turns.drivers % this.#drivers.length];
    if (next === undefined) return false;
    const open = [...this.#open.values()].filter(({ kind }) => kind !== 'anytime');
    const mayOverlap = [next, ...open].every(({ kind }) => kind === 'parallel_driver');
    return open.length === 0 || (mayOverlap && open.length < this.#settings.concurrency);
  }
}
