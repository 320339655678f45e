/**
 * Estimates how likely a crash or a hold at a kind of log line exposes a bug. The
 * words of a line only order the points; they never decide a verdict.
 */

/** Matches a word that begins with one of these stems. */
const anyStem = (stems: string): RegExp =>
  new RegExp(`\\b(?:${stems.trim().split(/\s+/).join('|')})`);

/** The first topic that matches gives the rank. */
const topics: readonly { readonly words: RegExp; readonly rank: number }[] = [
  // Settings, which mention all the other topics.
  {
    words: anyStem(String.raw`
      environment version copyright licen[cs]e welcome deprecat enabled disabled default using
      set-to\b option flag setting`),
    rank: 0.05,
  },
  // Files are replaced in several steps.
  {
    words: anyStem(String.raw`
      snap compact defrag checkpoint truncat rewrit rotat roll(?:ed|ing|over) purg prun merg split
      migrat install restor recover repair replay redo vacuum renam swap flush seal bgsave rdb aof`),
    rank: 0.9,
  },
  // A node's role or the membership changes.
  {
    words: anyStem(String.raw`
      elect vot(?:e|ing) leader leading follow candidate campaign term\b epoch ballot promot demot
      failover step\w*-down lease lock member join transfer hand\w*-?over rebalanc resync catch`),
    rank: 0.7,
  },
  {
    words: anyStem(String.raw`
      commit appl[yi](?!cation) persist sav(?:e|ing) sync wal\b segment journal writ wrote delet
      remov expir evict replica`),
    rank: 0.55,
  },
  {
    words: anyStem(String.raw`
      (?:dis|re)?connect dial listen socket stream peer tcp http grpc tls serving ready health ping
      probe metric`),
    rank: 0.1,
  },
];

const otherRank = 0.3;

/** Nothing has changed at such a line, and it comes again only with the fault that caused it. */
const nothingDone = anyStem(String.raw`
  fail(?!over) error exception cannot cant unable could-not refus reject ignor skip retry no\b`);

/** The steps of the work are over, so there is less to interrupt. */
const workDone = anyStem('finished complete done');

/** From 0 to 1: snapshots and elections are high, banners and connection errors low. */
export function rankOfLine(slug: string): number {
  const rank = topics.find(({ words }) => words.test(slug))?.rank ?? otherRank;
  if (nothingDone.test(slug)) return rank / 4;
  return workDone.test(slug) ? rank * 0.9 : rank;
}
