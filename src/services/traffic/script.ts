/** Reads the requests of a regression test, and selects those that one subject needs. */
import type { RequestsFile, ScriptStep, TrafficScript } from '../../core/model/traffic.ts';
import type { TrafficRequest } from './messages.ts';
import { mapContents, substitutePattern } from './secret-substitutes.ts';
import { mapSlots } from './slots.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export const requestOfStep = ({
  method,
  target,
  headers,
  body = '',
  isBase64,
}: ScriptStep): TrafficRequest => ({
  method,
  target,
  headers,
  body: Buffer.from(body, isBase64 ? 'base64' : 'utf8'),
});

/** The variables of the secrets that a step contains. */
export function secretVariablesOf(step: ScriptStep, secrets: TrafficScript['secrets']): string[] {
  const values = new Set<string>();
  mapContents(requestOfStep(step), (text) => {
    for (const value of [text, ...(text.match(substitutePattern) ?? [])]) values.add(value);
    return text;
  });
  return Object.keys(secrets).filter((variable) => values.has(secrets[variable]!));
}

/**
 * A secret whose variable is not set keeps its made-up value. That works for an account that the
 * steps create.
 */
export function requestWithSecrets(
  step: ScriptStep,
  secrets: TrafficScript['secrets'],
  environment: Environment,
): TrafficRequest {
  const real = new Map(
    Object.entries(secrets).map(([variable, substitute]) => [substitute, environment[variable]]),
  );
  const restore = (substitute: string): string => real.get(substitute) || substitute;
  // Whole values go first, because their slots know how to escape them.
  const request = mapSlots(requestOfStep(step), ({ value }) => restore(value));
  return mapContents(request, (text) => text.replaceAll(substitutePattern, restore));
}

/**
 * The scripts that may reproduce a subject: the steps that it seems to need, and then all that come
 * before it. None if the file lacks the subject.
 */
export function scriptsOf(file: RequestsFile, subject: string): TrafficScript[] {
  const own = Object.hasOwn(file.subjects, subject) ? file.subjects[subject]! : [];
  if (own.length === 0) return [];
  const needed = new Set(own);
  for (const index of needed) for (const each of file.needs[index] ?? []) needed.add(each);
  const scriptOf = (steps: readonly ScriptStep[]): TrafficScript => {
    const used = new Set(steps.flatMap((step) => secretVariablesOf(step, file.secrets)));
    const secrets = Object.entries(file.secrets).filter(([variable]) => used.has(variable));
    return { steps, secrets: Object.fromEntries(secrets), ignore: file.ignore };
  };
  const few = file.steps.filter((_, index) => needed.has(index));
  const all = file.steps.slice(0, Math.max(...own) + 1);
  return (few.length < all.length ? [few, all] : [all]).map(scriptOf);
}
