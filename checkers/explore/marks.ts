/** Reads the marks of an exploration from a history, which may be damaged. */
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

/** Only the fields that the checker relies on. */
function markSchemas(): Record<string, z.ZodType> {
  const text = z.string();
  const flag = z.boolean();
  const count = z.number().min(0);
  const texts = text.array();
  const maybe = text.optional();
  const row = z.record(text, z.unknown());
  const outcome = z.enum(['accepted', 'refused', 'failed', 'timeout']);
  const protocol = z.enum(protocolNames).optional();
  const replies = z.object({ outcome, status: text, assertion: maybe }).nullable().array();
  const observed = z.object({
    replies,
    rows: z.object({ table: text, before: row.optional(), after: row.optional() }).array(),
    reads: row,
    broken: z.record(text, text),
    statements: z.object({ id: text, text, to: text, protocol, result: maybe }).array(),
    crash: maybe,
  });
  const repetitions = observed.array().min(1);
  const requests = z.object({ id: text, line: text }).array().min(1).max(2);
  const references = z.object({
    nothing: repetitions,
    alone: repetitions.array(),
    serial: repetitions.array(),
    later: replies.array(),
    tables: z.record(
      text,
      z.object({ key: texts, times: texts, generated: texts, references: row }),
    ),
    ignore: texts,
    isOpenEnded: flag,
  });
  return {
    'explore-subject': z
      .object({ subject: z.object({ id: text, requests }), references, isRestarted: flag })
      .refine(({ subject, references: { alone, serial } }) =>
        [alone, serial].every(({ length }) => length === subject.requests.length),
      ),
    'explore-trial': z.object({
      disturbance: z.object({ kind: z.enum(['race', 'cut', 'lost-reply', 'error']), error: maybe }),
      observed,
      again: observed.optional(),
      unrecovered: observed.optional(),
      isRepetition: flag,
    }),
    'explore-doubt': z.object({ subject: maybe, type: text, why: text }),
    'explore-ended': z.object({
      coverage: z
        .object({ subject: text, kind: text, tried: count, planned: count, statements: count })
        .array(),
      seconds: count,
      hasWritten: flag,
      restless: texts,
    }),
  };
}
