/** The type of a `start`'s value, by the name of its nemesis. */
import type { memberChangeNemesis } from './member-change/nemesis.ts';
import type { nemeses } from './registry.ts';

type Injectable = typeof nemeses & { readonly 'member-change': typeof memberChangeNemesis };

/** Any object for a nemesis whose name is known only when the run has begun, such as an action. */
export type FaultValue<Family extends string> = Family extends keyof Injectable
  ? NonNullable<Injectable[Family]['valueType']>
  : object;
