// What each service defines, and the switch for its planted bug.

import type { ActionContext } from 'dsp-harness';
import type { Routes } from './http.ts';

export const BUG = process.env.BUG === '1';

export interface Service {
  /** The roles that it needs besides PostgreSQL. */
  readonly uses: readonly ('cache' | 'mail' | 'provider')[];
  readonly schema: string;
  readonly routes: Routes;
  /** Each job is polled forever, also after it fails. */
  readonly jobs?: readonly (() => Promise<void>)[];
  readonly actions: Record<string, Action>;
}

type Action = (context: Pick<ActionContext, 'http' | 'key' | 'id'>) => Promise<unknown>;
