/**
 * A brief is what a maintainer needs of one finding: the page opens with it, and `summary.md` is
 * made of it. It states an order of events, and never claims a cause. Its strings are redacted,
 * bounded and free of control characters.
 */

export interface FindingBrief {
  /** The index of its finding in the verdict. */
  readonly finding: number;
  /** The finding's summary, without the name of its step. */
  readonly symptom: string;
  /** The sentences of its story that the other fields do not repeat. */
  readonly details: readonly string[];
  /** Empty if the history cannot tell, as for a crash in a first start. */
  readonly events: readonly BriefEvent[];
  /** What the events leave out, and what the step observed. */
  readonly notes: readonly string[];
  readonly files: readonly BriefFile[];
  readonly fileNotes: readonly string[];
  readonly logLines: readonly BriefLogLine[];
  readonly scenario: BriefScenario | undefined;
}

/** Times count from the run's origin, as in the history. */
export interface BriefEvent {
  readonly timeNs: number;
  readonly kind: 'fault' | 'election' | 'operation' | 'symptom';
  readonly text: string;
}

export interface BriefFile {
  /** That of the fault. */
  readonly timeNs: number;
  readonly nodes: string;
  readonly path: string;
  readonly change: string;
}

export interface BriefLogLine {
  readonly timeNs: number;
  /** Its offset in the log. */
  readonly end: number;
  readonly node: string;
  readonly text: string;
  /** `once`, `12 times, only n2`, `last before its exit`. */
  readonly remark: string;
}

export interface BriefScenario {
  /** `fails 4 times in 10`; undefined if it was not measured. */
  readonly rate: string | undefined;
  /** The failed run executed it. Otherwise one without a rate is only a suggestion. */
  readonly isOriginal?: true;
  readonly source: string | undefined;
  readonly command: string | undefined;
}

export const briefTime = (timeNs: number): string => `${(timeNs / 1e9).toFixed(3)} s`;

/** Lines that dsp read together have the same time, and keep the order of their log. */
export const chronological = <Item extends { readonly timeNs: number; readonly end?: number }>(
  items: readonly Item[],
): Item[] => items.toSorted((a, b) => a.timeNs - b.timeNs || (a.end ?? 0) - (b.end ?? 0));
