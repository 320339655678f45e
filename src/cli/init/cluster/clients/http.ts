/** Drafts an `httpClient`, whose paths the user has to fill in. */
import { fillInMark } from '../../../../core/seams/client-bug.ts';
import { fillIn } from '../../scaffold.ts';
import { type Draft, guess } from '../nodes-draft.ts';

export const offersLine = "offers: ['get', 'put'],";

/** It has spaces, so that it cannot match the name of a field, as in `"notLeader":false`. */
export const notLeaderWords = 'not (the |a )?leader';
export const notLeaderComment = guess('only replies after which the write cannot happen');

export const httpDraft: Draft = {
  lines: [
    offersLine,
    'connect: httpClient({',
    `  ${fillIn('both requests. For JSON, send { key, value }, and return (await http(…)).value')}`,
    `  put: (http, key, value) => http('PUT', \`/${fillInMark}/\${key}\`, value),`,
    `  get: async (http, key) => await http('GET', \`/${fillInMark}/\${key}\`),`,
    `  missing: /^404|key not found/i, ${guess('patterns for the status and body of a reply')}`,
    `  notLeader: /^30[1278]|${notLeaderWords}/i, ${notLeaderComment}`,
    '}),',
  ],
  imports: ['httpClient'],
  rows: [
    ['client', 'HTTP', 'GUESS: or use --client grpc, program, or a stock client such as redis'],
  ],
};
