/**
 * Collects the assertion reports and failpoint firings of a cluster's nodes, in any runtime. A
 * failpoint is a named point in a node's code at which dsp can inject a fault, and a firing records
 * that it did. Reports are buffered until a listener is registered.
 */
import type { AssertionReport, Firing } from '../../core/model/assertions.ts';
import type { Assertions } from '../../core/seams/assertions.ts';
import { readLine } from './read-line.ts';

/** Firings beyond this number are counted, but not listed. */
const firingsListedMax = 1000;

export class AssertionCollector {
  #damaged: string | undefined;
  #buffered: AssertionReport[] = [];
  #listener: ((report: AssertionReport) => void) | undefined;
  #fired = { count: 0, listed: [] as Firing[] };

  /** The first node that wrote a line which could not be read. */
  get damaged(): string | undefined {
    return this.#damaged;
  }

  get firedCount(): number {
    return this.#fired.count;
  }

  /** Handles one line of a node's assertion output. */
  line(text: string, node: string): void {
    const line = readLine(text, node);
    if (line === 'other') return;
    if (line === 'damaged') this.#damaged ??= node;
    else if ('firing' in line) this.fired(line.firing);
    else if (this.#listener === undefined) this.#buffered.push(line.report);
    else this.#listener(line.report);
  }

  fired(firing: Firing): void {
    if (++this.#fired.count <= firingsListedMax) this.#fired.listed.push(firing);
  }

  readonly listen: Assertions['listen'] = (listener) => {
    this.#listener = listener;
    for (const report of this.#buffered.splice(0)) listener(report);
  };

  /** Returns the firings since the last call, and resets them. */
  takeFirings(): ReturnType<Assertions['deactivate']> {
    const fired = this.#fired;
    this.#fired = { count: 0, listed: [] };
    return fired;
  }
}
