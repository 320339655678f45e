/** Every named model, by the name that `--model` takes. */
import type { Model } from '../model.ts';
import { counter } from './counter.ts';
import { decree } from './decree.ts';
import { etcd } from './etcd.ts';
import { kv } from './kv.ts';
import { multiRegister } from './multi-register.ts';
import { mutex } from './mutex.ts';
import { queue } from './queue.ts';
import { casRegister, register } from './register.ts';
import { set } from './set.ts';
import type { Atom } from './values.ts';

/** Options of a named model. They are data, so that they can be sent to a worker. */
export interface ModelOptions {
  readonly initial?: Atom;
  /** For registers: a read of null matches any value, as in Knossos. */
  readonly nilMatchesAny?: boolean;
  /** For a decree: a read may return null although a value is chosen. */
  readonly staleReads?: boolean;
}

export const models = {
  register,
  'cas-register': casRegister,
  kv,
  mutex,
  counter,
  set,
  queue,
  'multi-register': multiRegister,
  decree,
  etcd,
} satisfies Record<string, (options?: ModelOptions) => Model>;

export type ModelName = keyof typeof models;

export const modelNames = Object.keys(models) as readonly ModelName[];

/** Models with the options `initial` and `nilMatchesAny`. */
export const startsAnywhere: ReadonlySet<ModelName> = new Set([
  'register',
  'cas-register',
  'multi-register',
]);
