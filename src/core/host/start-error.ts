/** A startup error that records what failed, so that a runtime can replace its hint. */
import { DspError, type DspErrorOptions } from '../errors.ts';
import type { NodeId } from '../model/ids.ts';

export type StartFailure =
  | { readonly kind: 'exited' | 'not-ready'; readonly node: NodeId }
  | { readonly kind: 'no-operation-succeeded' };

export class StartError extends DspError {
  readonly failure: StartFailure;

  constructor(failure: StartFailure, message: string, options: DspErrorOptions) {
    super('environment', message, options);
    this.failure = failure;
  }
}

/** A job or a node's set-up took too long. */
export class SetUpTimeout extends DspError {
  constructor(message: string, hint: string) {
    super('environment', message, { hint });
  }
}

/** A port has accepted the connection of a probe, and has sent no response. */
export class UnansweredProbe extends Error {
  readonly ending: 'silent' | 'closed';

  constructor(endpoint: string, ending: UnansweredProbe['ending']) {
    const closing = ending === 'closed' ? 'closed the connection and ' : '';
    super(`${endpoint} ${closing}did not respond to the probe`);
    this.ending = ending;
  }
}
