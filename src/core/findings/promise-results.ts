/** What a run has shown about each promise, and the wording that all outputs share for it. */
import type { PromiseOrigin } from '../model/promises.ts';

export const promiseStatuses = ['held', 'broken', 'not-tested', 'not-promised'] as const;

export interface PromiseResult {
  readonly name: string;
  /** As it is written in a configuration. */
  readonly text: string;
  readonly origin: PromiseOrigin;
  readonly status: (typeof promiseStatuses)[number];
  /** The steps in which it was broken, or else those in which it held. */
  readonly steps: readonly string[];
  /** The situations of the composed steps in which it held. */
  readonly situations?: readonly string[];
  /** Why it was not tested. */
  readonly why?: string;
  /** For a broken promise that was not declared: a declaration that asks for less. */
  readonly weaker?: string;
}

const originRemarks: Partial<Record<PromiseOrigin, string>> = {
  assumed: ' (assumed)',
  pattern: ' (implied by `patterns`)',
};

export const promiseLabel = ({ text, origin }: PromiseResult): string =>
  text + (originRemarks[origin] ?? '');

const countOf = ({ length }: readonly string[], noun: string): string =>
  `${length} ${noun}${length === 1 ? '' : 's'}`;

/** `held in 12 steps, with 3 situations` */
export function promiseOutcome({ status, steps, situations, why }: PromiseResult): string {
  switch (status) {
    case 'held':
      return `held in ${countOf(steps, 'step')}${situations ? `, with ${countOf(situations, 'situation')}` : ''}`;
    case 'broken':
      if (steps.length === 0) return 'broken';
      return `broken in ${steps[0]}${steps.length > 1 ? ` and ${steps.length - 1} more` : ''}`;
    case 'not-tested':
      return `not tested: ${why}`;
    case 'not-promised':
      return 'not judged';
  }
}

export const weakerAdvice = ({ weaker }: PromiseResult): string | undefined =>
  weaker && `if the system is designed to allow this, declare promises: { ${weaker} }`;
