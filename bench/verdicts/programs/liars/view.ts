/** The state after a prefix of the log. */
import type { LogEntry } from './log.ts';
import { Machine, type Command } from './machine/machine.ts';

export class View {
  machine = new Machine();
  applied = 0;
  #last: LogEntry | undefined;

  /** Starts again from an empty state if an applied entry has been replaced. */
  advance(
    entries: readonly LogEntry[],
    length: number,
    apply = (command: Command, _index: number): unknown => this.machine.perform(command),
  ): void {
    if (entries[this.applied - 1] !== this.#last) {
      this.machine = new Machine();
      this.applied = 0;
    }
    for (; this.applied < Math.min(length, entries.length); this.applied++) {
      const { command } = entries[this.applied]!;
      if (command) apply(command, this.applied);
    }
    this.#last = entries[this.applied - 1];
  }
}
