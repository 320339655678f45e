/** Words the finding of an anomaly: a short headline that names it, and its proof as the story. */
import type { IsolationCycle } from '../../src/core/findings/isolation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { asSentence, isHeadline } from '../../src/core/text/sentences.ts';

export type Wording = Pick<Finding, 'summary' | 'story'>;

export function simpleWording(level: string, meaning: string, description: string): Wording {
  const fits = (text: string): boolean => isHeadline(`not ${level}: ${text}`);
  const combined = `${meaning}: ${description}`;
  if (fits(combined)) return { summary: combined };
  const [summary, detail] = fits(description) ? [description, meaning] : [meaning, description];
  return { summary, story: [asSentence(detail)] };
}

const namedMax = 3;
const stepsListedMax = 6;

/** `read skew among T6, T2, T4 on key 2 and key 3`. */
export function cycleWording(
  name: string,
  meaning: string,
  { steps }: IsolationCycle,
): Required<Wording> {
  const names = steps.map(({ from }) => `T${from.invokeIndex}`);
  const keys = [...new Set(steps.flatMap(({ key }) => key ?? []))];
  const subject = names.length > namedMax ? `${names.length} transactions` : names.join(', ');
  const where = keys.length > 2 ? `${keys.length} keys` : `key ${keys.join(' and key ')}`;
  const proof = steps.slice(0, stepsListedMax).map(({ description }) => description);
  if (steps.length > stepsListedMax) proof.push(`the cycle has ${steps.length} steps in all`);
  return {
    summary: `${name} among ${subject}${keys.length === 0 ? '' : ` on ${where}`}`,
    story: [asSentence(`${meaning}: ${proof.join('; ')}`)],
  };
}
