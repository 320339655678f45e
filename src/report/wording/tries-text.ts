/** Says how often a sweep with tries has tried, and what that does and does not show. */
import { confidenceSentence } from '../../core/findings/confidence.ts';
import type { SweepTries } from '../../core/model/sweep-tries.ts';

interface Tried {
  readonly verdict: string;
  readonly tries?: SweepTries | undefined;
}

/** Undefined for a run without tries. */
export function triesText({ verdict, tries }: Tried): string | undefined {
  if (tries === undefined) return undefined;
  const { wanted, tested, untested, clusters } = tries;
  const where = `on ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}`;
  const others = untested === 0 ? '' : `; ${untested} more tested nothing`;
  if (verdict === 'invalid' && tested < wanted)
    return `stopped at the violation, after ${tested} of ${wanted} ${where}${others}`;
  if (verdict !== 'valid') return `${tested} of ${wanted} counted ${where}${others}`;
  return [
    `${tested} of ${wanted} passed ${where}${others}.`,
    `If they are independent, ${confidenceSentence(tested, 'tries')}.`,
    'A rarer bug, or one that needs other steps, may remain.',
    'The pass confirms a fix only if this command failed without it.',
  ].join(' ');
}
