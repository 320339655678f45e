/**
 * Reads the marks of `dsp explore` from a history. A mark is an entry in which the exploration
 * recorded its data: `f` names the kind of mark, and `value` is the payload. The history comes from
 * a file that may be damaged, so a mark with the wrong shape is returned as `damaged`.
 */
import { z } from 'zod';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import { type History, phaseProcess } from '../../src/core/history/entry.ts';
import type { ExploreMarks } from '../../src/core/model/explore.ts';
import { protocolNames } from '../../src/wire/protocols/registry.ts';
import { intentNames } from '../../src/core/model/intent.ts';

/** A union with one member for each kind of mark. `index` is its position in the history. */
export type ExploreMark = { readonly index: number } & (
  | {
      [F in keyof ExploreMarks]: { readonly f: F; readonly value: ExploreMarks[F] };
    }[keyof ExploreMarks]
  | { readonly f: 'damaged' }
);

/** The checker repeats a sample for each row that it stands for. */
const sampleCountMax = 10_000_000;

/** The schema of each kind of mark, built on first use. */
let schemas: Record<string, z.ZodType> | undefined;

export function exploreMarksIn(history: History): ExploreMark[] {
  return marksIn(history)
    .filter(({ process, f }) => process === phaseProcess && f.startsWith('explore-'))
    .map(({ index, f, value }) =>
      (schemas ??= markSchemas())[f]?.safeParse(value).success
        ? ({ index, f, value } as ExploreMark)
        : { index, f: 'damaged' },
    );
}

/** The schemas cover only the fields that the checker relies on. */
function markSchemas(): Record<string, z.ZodType> {
  const string = z.string();
  const flag = z.boolean();
  const count = z.number().min(0);
  const strings = string.array();
  const optionalString = string.optional();
  const { observed, references } = executionSchemas();
  return {
    // Starts a subject, the one or two requests under test.
    'explore-subject': z
      .object({ subject: subjectSchema(), references, isRestarted: flag })
      .refine(({ subject, references: { alone, serial } }) =>
        [alone, serial].every(({ length }) => length === subject.requests.length),
      ),
    // One execution of the current subject with a race or a failure.
    'explore-trial': z
      .object({
        disturbance: z.object({
          kind: z.enum([
            'race',
            'cut',
            'lost-reply',
            'error',
            'kill',
            'stall',
            'duplicate',
            'reorder',
          ]),
          error: optionalString,
        }),
        observed,
        again: observed.optional(),
        unrecovered: observed.optional(),
        deferred: observed.optional(),
        references: references.optional(),
        isRepetition: flag,
      })
      .refine((trial) =>
        [trial.references?.alone, trial.references?.serial].every(
          (runs) => runs === undefined || runs.length === trial.observed.replies.length,
        ),
      ),
    // A reason why the result is inconclusive.
    'explore-doubt': z.object({ subject: optionalString, type: string, why: string }),
    'explore-ended': z.object({
      coverage: z
        .object({ subject: string, kind: string, tried: count, planned: count, statements: count })
        .extend({ skipped: count.optional() })
        .array(),
      seconds: count,
      hasWritten: flag,
      restless: strings,
      unusedIntents: z.object({ name: string, nearest: optionalString }).array().optional(),
    }),
  };
}

function executionSchemas() {
  const string = z.string();
  const flag = z.boolean();
  const count = z.number().min(0);
  const strings = string.array();
  const optionalString = string.optional();
  const row = z.record(string, z.unknown());
  const outcome = z.enum(['accepted', 'refused', 'failed', 'timeout']);
  const protocol = z.enum(protocolNames).optional();
  const replies = z
    .object({ outcome, status: string, assertion: optionalString })
    .nullable()
    .array();
  // What one execution of the requests ended with.
  const observed = z.object({
    replies,
    rows: z
      .object({
        table: string,
        before: row.optional(),
        after: row.optional(),
        count: z.int().min(1).max(sampleCountMax).optional(),
      })
      .array(),
    repeats: z
      .record(string, z.object({ rows: count, values: z.record(string, count) }))
      .optional(),
    reads: row,
    broken: z.record(string, string),
    statements: z
      .object({ id: string, text: string, to: string, protocol, result: optionalString })
      .array(),
    crash: optionalString,
    cacheExpiry: z.object({ role: string, seconds: count }).optional(),
  });
  const repetitions = observed.array().min(1);
  // The undisturbed executions that trials are compared with: of no request, of each request alone,
  // and of each serial order.
  const references = z.object({
    nothing: repetitions,
    alone: repetitions.array(),
    serial: repetitions.array(),
    later: replies.array(),
    tables: z.record(
      string,
      z.object({ key: strings, times: strings, generated: strings, references: row }),
    ),
    ignore: strings,
    isOpenEnded: flag,
    isSpaced: flag.optional(),
    intents: z.record(string, z.enum(intentNames).or(z.enum(intentNames).array())).optional(),
    stamps: strings.optional(),
    sought: strings.optional(),
    tableRoles: tableRolesSchema().optional(),
    digest: z.object({ varying: strings, changing: strings, pooled: strings }).optional(),
  });
  return { observed, references };
}

function tableRolesSchema(): z.ZodType {
  const tables = z.string().array();
  return z.object({
    written: tables,
    own: tables,
    polled: tables,
    queues: tables,
    watched: tables,
  });
}

function subjectSchema(): z.ZodType<{ requests: unknown[] }> {
  const request = z.object({ id: z.string(), line: z.string() });
  return z.object({ id: z.string(), requests: request.array().min(1).max(2) });
}
