/** What the page shows of a search. */
import { present } from '../core/data/present.ts';
import type { SearchResult } from '../core/model/search.ts';
import type { SearchView } from './model.ts';
import { needsText, searchCommandOf, searchText } from './wording/search-text.ts';

export const searchViewOf = (search: SearchResult): SearchView => ({
  coverage: searchText(search),
  findings: search.findings.map((finding) => ({
    summary: finding.summary,
    needs: needsText(finding),
    ...present({ command: searchCommandOf(finding) }),
  })),
  problems: search.problems,
});
