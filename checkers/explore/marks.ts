/**
 * Reads the marks of an exploration from a history. The history comes from a file that may be
 * damaged, so a mark with the wrong shape is returned as `damaged`.
 */
import { z } from 'zod';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import { type History, phaseProcess } from '../../src/core/history/entry.ts';
import type { ExploreMarks } from '../../src/core/model/explore.ts';
import { protocolNames } from '../../src/core/protocols/registry.ts';

export type ExploreMark = { readonly index: number } & (
  | {
      [F in keyof ExploreMarks]: { readonly f: F; readonly value: ExploreMarks[F] };
    }[keyof ExploreMarks]
  | { readonly f: 'damaged' }
);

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
  const row = z.record(string, z.unknown());
  const outcome = z.enum(['accepted', 'refused', 'failed', 'timeout']);
  const protocol = z.enum(protocolNames).optional();
  const replies = z
    .object({ outcome, status: string, assertion: optionalString })
    .nullable()
    .array();
  const observed = z.object({
    replies,
    rows: z.object({ table: string, before: row.optional(), after: row.optional() }).array(),
    reads: row,
    broken: z.record(string, string),
    statements: z
      .object({ id: string, text: string, to: string, protocol, result: optionalString })
      .array(),
    crash: optionalString,
  });
  const repetitions = observed.array().min(1);
  const requests = z.object({ id: string, line: string }).array().min(1).max(2);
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
  });
  return {
    'explore-subject': z
      .object({ subject: z.object({ id: string, requests }), references, isRestarted: flag })
      .refine(({ subject, references: { alone, serial } }) =>
        [alone, serial].every(({ length }) => length === subject.requests.length),
      ),
    'explore-trial': z.object({
      disturbance: z.object({
        kind: z.enum(['race', 'cut', 'lost-reply', 'error']),
        error: optionalString,
      }),
      observed,
      again: observed.optional(),
      unrecovered: observed.optional(),
      isRepetition: flag,
    }),
    'explore-doubt': z.object({ subject: optionalString, type: string, why: string }),
    'explore-ended': z.object({
      coverage: z
        .object({ subject: string, kind: string, tried: count, planned: count, statements: count })
        .array(),
      seconds: count,
      hasWritten: flag,
      restless: strings,
    }),
  };
}
