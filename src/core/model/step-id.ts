/**
 * The id of a sweep's step, with its only parser and printer. Options, results and stored files
 * hold the printed form, the step's name. There are two forms:
 *
 *     PART[+PART…][:WORD…]                             only-copy+kill+peer-away:db:follower
 *     [SOURCE+][OCCASION+]WAY-CALL:FILES[@STATE]       catch-up:follower+after-rename:db@zeros
 *
 * The names of roles, faults, parts, rules and scenarios contain no separator, but a joint role
 * has a `+`, and a state may have a `:`. So `kill:primary+replica:all` is one kill of one role.
 * Every string parses and prints back unchanged. Whether it names a step is for the planner to say.
 */
import {
  type CrashPoint,
  type DiskCallName,
  diskCalls,
  parseCrashPoint,
} from '../faults/crash-point.ts';
import { declaredRolesIn } from './seen-traffic.ts';

export type StepId = PlainStepId | PointStepId;

export interface PlainStepId {
  readonly form: 'plain';
  /** What happens: one fault or script, or several such as a situation, a fault and an ending. */
  readonly parts: readonly string[];
  /** Where it happens: roles and a target, the ends of a link, or a scenario's name. */
  readonly scope: readonly string[];
}

export const pointWays = ['before', 'after', 'fail', 'hold'] as const;
export type PointWay = (typeof pointWays)[number];

const occasions = ['start', 'stop', 'election', 'first-start'] as const;

/** The load leads to the point, unless there is a `source` or an `occasion`. */
export interface PointStepId {
  readonly form: 'point';
  /** An action or a catch-up. With a `start`, the crash from which the nodes recover. */
  readonly source?: StepId | undefined;
  /** An action of the same name prints the same, and only the planner knows the actions. */
  readonly occasion?: (typeof occasions)[number] | undefined;
  readonly way: PointWay;
  readonly call: DiskCallName;
  readonly files: string;
  /** The only crash state to try. */
  readonly state?: string | undefined;
}

export const parseStepId = (name: string): StepId => parsePointId(name) ?? parsePlainId(name);

export function printStepId(id: StepId): string {
  if (id.form === 'plain') return stepName(id.parts, ...id.scope);
  const lead = [id.source && printStepId(id.source), id.occasion].filter(Boolean);
  return [...lead, `${kindOf(id)}:${filesAndStateOf(id)}`].join('+');
}

/** Also for what can only have this form: a definition's name, or a fault with its target. */
export function parsePlainId(name: string): PlainStepId {
  const [kind = '', ...scope] = name.split(':');
  return { form: 'plain', parts: kind.split('+'), scope };
}

/** Prints a plain id. `kind` is its parts, or their printed form. */
export const stepName = (kind: string | readonly string[], ...scope: readonly string[]): string =>
  [typeof kind === 'string' ? kind : kind.join('+'), ...scope].join(':');

/** A free name, such as an event's, in a form that cannot divide a step's name. */
export const withoutSeparators = (name: string): string => name.replaceAll(/[:+@]/g, '_');

/** What happens, without where and when: `catch-up+kill`, `after-rename`. */
export const kindOf = (id: StepId): string =>
  id.form === 'plain' ? id.parts.join('+') : `${id.way}-${id.call}`;

export const kindOfStep = (name: string): string => kindOf(parseStepId(name));

/** Words of a scope as the name has them. Those of `crash-images` are another step's name. */
export const scopeText = (words: readonly string[]): string => words.join(':');

/** `db@zeros` */
export const filesAndStateOf = ({ files, state }: PointStepId): string =>
  state === undefined ? files : `${files}@${state}`;

/** Undefined unless the nodes crash at a point that exists. A read, for example, has none. */
export const crashPointOf = (id: StepId): CrashPoint | undefined =>
  id.form === 'point' ? parseCrashPoint(`${kindOf(id)}:${id.files}`) : undefined;

/** Such a step has a separate cluster, which starts on empty folders. */
export const isInFirstStart = (id: StepId): boolean =>
  id.form === 'point' && id.occasion === 'first-start';

/** The step itself, or for one at a point the action or catch-up that leads there, if any. */
export const plainIdOf = (id: StepId): PlainStepId | undefined =>
  id.form === 'plain' ? id : id.source && plainIdOf(id.source);

/** The words that may be declared roles: the scope, with each joint role divided. */
export const scopeWordsOf = (id: StepId): string[] =>
  plainIdOf(id)?.scope.flatMap((word) => declaredRolesIn(word)) ?? [];

/** The last word of a cut between roles, as in `partition:api:all-from-db`. */
export const cutFrom = (target: string, role: string): string => `${target}-from-${role}`;

/** The role in a word that `cutFrom` has made, and otherwise the word. */
export const roleInWord = (word: string): string => word.replace(/^(?:one|all)-from-/, '');

const faultAtPoint = new RegExp(
  `^(${pointWays.join('|')})-(${diskCalls.join('|')}):([^@]+)(?:@(.+))?$`,
);

function parsePointId(name: string): PointStepId | undefined {
  const lastPlus = name.lastIndexOf('+');
  const [, way, call, files, state] = faultAtPoint.exec(name.slice(lastPlus + 1)) ?? [];
  if (files === undefined) return undefined;
  const lead = lastPlus < 0 ? {} : parseLead(name.slice(0, lastPlus));
  return (
    lead && {
      form: 'point',
      ...lead,
      way: way as PointWay,
      call: call as DiskCallName,
      files,
      state,
    }
  );
}

/**
 * Undefined for what cannot lead to a point. A user may well name an ending or a role `fail-read`,
 * and `only-copy+kill+fail-read:follower` and `kill:db+fail-read:all` are still plain.
 */
function parseLead(name: string): Pick<PointStepId, 'source' | 'occasion'> | undefined {
  const occasion = occasions.find((each) => each === name);
  if (occasion !== undefined) return { occasion };
  const crash = name.endsWith('+start') ? parsePointId(name.slice(0, -'+start'.length)) : undefined;
  if (crash !== undefined) return { source: crash, occasion: 'start' };
  const source = parsePlainId(name);
  const isAction = name !== '' && source.parts.length === 1 && source.scope.length === 0;
  const isCatchUp = kindOf(source) === 'catch-up' && source.scope.at(-1) === 'follower';
  return isAction || isCatchUp ? { source } : undefined;
}
