/** The schema of `search` in `verdict.json`. The type `SearchResult` documents the fields. */
import { z } from 'zod';
import type { SearchResult } from '../core/model/search.ts';
import { count, flag, object, stringList, text } from './read-json.ts';

const finding = object({
  type: text,
  title: text.exactOptional(),
  summary: text,
  fingerprints: stringList,
  runs: count,
  needs: stringList,
  isReduced: flag,
  command: text.exactOptional(),
  rate: object({ failures: count, runs: count }).exactOptional(),
});

export const searchSchema: z.ZodType<SearchResult> = object({
  budgetSeconds: count,
  runs: count,
  untested: count,
  pairs: object({ all: count, tonight: count, ever: count }),
  nights: count,
  shards: count.exactOptional(),
  findings: z.array(finding, 'a list of findings'),
  problems: stringList,
});
