/** Messages between the judging process and its parent. */
import type { CheckResult } from '../core/findings/verdict.ts';
import type { SerializedError } from './failure.ts';
import type { Judgement, JudgeRequest, TimedCheck } from './request.ts';

/** `prepare` gets no reply. It only loads the code that reads a run. */
export type ToJudge = JudgeRequest | 'prepare';

/** The facts about a history that are known before the first check. */
export type Loaded = Omit<Judgement, 'checks'>;

export type FromJudge =
  | ({ readonly kind: 'loaded' } & Loaded)
  /** The configuration file with the current check's user-defined checker has been loaded. */
  | { readonly kind: 'own-checker' }
  /** An early result of the current check. */
  | { readonly kind: 'found'; readonly soFar: CheckResult }
  | { readonly kind: 'checked'; readonly check: TimedCheck }
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly failure: SerializedError };
