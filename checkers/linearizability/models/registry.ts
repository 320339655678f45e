/** Every named model, by the name that `--model` takes. */
import type { Model } from '../model.ts';
import { counter } from './counter.ts';
import { decree } from './decree.ts';
import { etcd } from './etcd.ts';
import { kv } from './kv.ts';
import { multiRegister } from './multi-register.ts';
import { mutex } from './mutex.ts';
import type { ModelOptions } from './options.ts';
import { queue } from './queue.ts';
import { casRegister, register } from './register.ts';
import { set } from './set.ts';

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
export const registerModelNames: ReadonlySet<ModelName> = new Set([
  'register',
  'cas-register',
  'multi-register',
]);
