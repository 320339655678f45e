/** A usage error about a setting that may be valid once a part of a Compose cluster is a role. */
import { DspError } from '../errors.ts';
import { parseStepId, roleInWord, scopeWordsOf } from './step-id.ts';

export class UnknownRoleError extends DspError {
  /** The words of the setting that may be meant as roles. */
  readonly names: readonly string[];

  constructor(names: readonly string[], message: string, hint?: string) {
    super('usage', message, hint === undefined ? {} : { hint });
    this.names = names;
  }
}

/** `id` is like `slow:api:db`, `kill:n1+n2:all` or `partition:api:all-from-db`. */
export const unknownStep = (id: string, message: string, hint: string): DspError =>
  new UnknownRoleError(scopeWordsOf(parseStepId(id)).map(roleInWord), message, hint);
