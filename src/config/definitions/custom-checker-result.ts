/**
 * Validates the result of a user-defined checker, because types do not guarantee its shape at run
 * time.
 */
import { z } from 'zod';
import { shown } from '../../core/text/shown.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import { is, isNonEmptyString } from './check-definition.ts';

const verdicts =
  "{ verdict: 'valid' }, { verdict: 'invalid', kind: 'safety' or 'liveness' } or { verdict: 'unknown', reason: 'undecided' }";
const strings = z.array(is('a string', isNonEmptyString), 'a list of strings');

const finding = z.object(
  {
    type: is<string>('a short name', isNonEmptyString),
    title: z.string('a string').optional(),
    kind: z.enum(['safety', 'liveness', 'note'], "'safety', 'liveness' or 'note'"),
    // Other values are ignored, because existing checkers may have a field of this name.
    warning: z.literal(true).optional().catch(undefined),
    summary: is<string>('a sentence', isNonEmptyString),
    entries: z.array(z.int('an index').min(0, 'an index'), 'a list of indexes of the history'),
    story: z.array(z.string('a sentence'), 'a list of sentences').exactOptional(),
    details: z.unknown().optional(),
  },
  '{ type, kind, summary, entries }',
);

const schema = z.object(
  {
    checker: is<string>('the name of the checker', isNonEmptyString).optional(),
    verdict: z.discriminatedUnion(
      'verdict',
      [
        z.object({ verdict: z.literal('valid') }),
        z.object({ verdict: z.literal('invalid'), kind: z.enum(['safety', 'liveness'], verdicts) }),
        z.object({
          verdict: z.literal('unknown'),
          reason: z.enum(
            ['vacuous', 'undecided', 'budget', 'torn', 'assumption-broken', 'disputed'],
            verdicts,
          ),
        }),
      ],
      verdicts,
    ),
    summary: is<string>('a sentence', isNonEmptyString),
    findings: z.array(finding, 'a list of findings'),
    isolation: z.object({ anomalyTypes: strings, not: strings, alsoNot: strings }).optional(),
    figures: z.record(z.string(), z.number('a number'), 'an object of numbers').optional(),
  },
  '{ checker, verdict, summary, findings }',
);

/**
 * Validates a checker's result, and returns a copy that can be written as JSON and sent to another
 * process. Throws an error that names the invalid field.
 */
export function checkedResult(name: string, returned: unknown): CheckResult {
  const { data, error } = schema.safeParse(returned, { reportInput: true });
  const issue = error?.issues[0];
  if (issue !== undefined) {
    // For a wrong field inside the verdict, the error names the whole verdict.
    const path = issue.path[0] === 'verdict' ? ['verdict'] : issue.path;
    const description = returned === undefined ? 'nothing' : shown(returned);
    const field = path.length === 0 ? 'it' : `its ${path.join('.')}`;
    throw new TypeError(`it returned ${description}; ${field} must be ${issue.message}`);
  }
  return JSON.parse(JSON.stringify({ ...data, checker: data!.checker ?? name })) as CheckResult;
}
