/**
 * Finds the log lines that may explain a failure, in one pass and bounded memory.
 *
 * Lines of one kind differ only in their values. A kind's frequency is its number of bursts, not of
 * lines: a node that replays a damaged log reports "digest mismatch" a thousand times in a second,
 * and never again. In a short run nearly every kind is rare, so a line's words count too. They only
 * order what is shown, and never decide a verdict.
 */
import { messageTitle } from './log-message.ts';
import { type LoggedRecord, threadName } from './log-records.ts';

/** Where to look: from the first suspect fault to the symptom. */
export interface LogFocus {
  readonly fromNs: number;
  readonly toNs: number;
  /** When the likeliest cause began. Lines from then on are preferred. */
  readonly causeNs: number;
  /** The nodes that showed the symptom. */
  readonly nodes: readonly string[];
}

export interface RareLine extends LoggedRecord {
  /** The lines of its kind in all logs, and the nodes that wrote them. */
  readonly count: number;
  readonly nodes: readonly string[];
}

/** All focuses share it, so that its words are examined once. */
interface TitledRecord {
  readonly record: LoggedRecord;
  readonly title: string;
  wordWeight: number | undefined;
}

interface Kind {
  count: number;
  /** Up to the symptom. Later ones do not count, because a damaged node repeats its complaint. */
  bursts: number;
  burstsBefore: number;
  readonly lastNsByNode: Map<string, number>;
  example: TitledRecord | undefined;
}

const kindsMax = 10_000;
const burstGapNs = 1e9;
/** A kind with more lines than this before the period is routine, even if it never paused. */
const routineLinesMin = 200;
const routineBurstsMin = 20;

/** The most telling first. The records of each file must be in order. */
export function rareLines(
  records: Iterable<LoggedRecord>,
  focus: LogFocus,
  countMax: number,
): RareLine[] {
  return rareLinesOfEach(records, [focus], countMax)[0]!;
}

/** Like `rareLines` for each focus, in one pass over the records. */
export function rareLinesOfEach(
  records: Iterable<LoggedRecord>,
  focuses: readonly LogFocus[],
  countMax: number,
): RareLine[][] {
  const tables = focuses.map((focus) => ({ focus, kinds: new Map<string, Kind>() }));
  const titleOf = cachedTitles();
  for (const record of records) {
    const titled: TitledRecord = { record, title: titleOf(record.text), wordWeight: undefined };
    for (const { kinds, focus } of tables) countRecord(kinds, titled, focus);
  }
  return tables.map(({ kinds, focus }) => mostTelling(kinds, focus, countMax));
}

function mostTelling(
  kinds: ReadonlyMap<string, Kind>,
  focus: LogFocus,
  countMax: number,
): RareLine[] {
  const inPeriod = [...kinds].filter(([, { example }]) => example);
  // Nodes that log little are quoted in full, apart from their routine.
  const isQuiet = inPeriod.length <= countMax;
  const ranked = inPeriod
    .map(([title, kind]) => ({ title, kind, score: scoreOf(kind, focus) }))
    .filter(({ score, kind }) => score > 0 || (isQuiet && kind.burstsBefore < routineBurstsMin))
    .toSorted(
      (a, b) => b.score - a.score || b.kind.example!.record.timeNs - a.kind.example!.record.timeNs,
    );
  const chosen: { kind: Kind; words: ReadonlySet<string> }[] = [];
  for (const { title, kind } of ranked) {
    if (chosen.length >= countMax) break;
    const words = wordsOf(title);
    if (!chosen.some((each) => areAlike(each.words, words))) chosen.push({ kind, words });
  }
  return chosen.map(({ kind }) => rareLineOf(kind));
}

const wordsOf = (title: string): Set<string> => new Set(title.toLowerCase().match(/\p{L}+/gu));

/** Such kinds are one message with a word for a value, such as the type of a request. */
const areAlike = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean =>
  a.intersection(b).size >= 0.8 * a.union(b).size;

const rareLineOf = ({ example, count, lastNsByNode }: Kind): RareLine => ({
  ...example!.record,
  count,
  nodes: [...lastNsByNode.keys()],
});

function countRecord(kinds: Map<string, Kind>, titled: TitledRecord, focus: LogFocus): void {
  const { record, title } = titled;
  const { node, timeNs } = record;
  let kind = kinds.get(title);
  if (kind === undefined) {
    if (kinds.size >= kindsMax) dropLeastTelling(kinds, focus);
    kind = { count: 0, bursts: 0, burstsBefore: 0, lastNsByNode: new Map(), example: undefined };
    kinds.set(title, kind);
  }
  const isAfterPause = Math.abs(timeNs - (kind.lastNsByNode.get(node) ?? Infinity)) > burstGapNs;
  kind.count++;
  kind.lastNsByNode.set(node, timeNs);
  if (timeNs > focus.toNs) return;
  if (isAfterPause) kind.bursts++;
  if (timeNs < focus.fromNs) {
    if (isAfterPause || kind.count > routineLinesMin) kind.burstsBefore++;
  } else if (!kind.example || nearnessOf(record, focus) > nearnessOf(kind.example.record, focus))
    kind.example = titled;
}

/** Lines with random words are each a kind, and must not crowd out a later one that matters. */
function dropLeastTelling(kinds: Map<string, Kind>, focus: LogFocus): void {
  const ranked = Array.from(kinds, ([title, kind]) => ({
    title,
    worth: kind.example ? scoreOf(kind, focus) : kind.count - 1,
  })).toSorted((a, b) => a.worth - b.worth);
  for (const { title } of ranked.slice(0, kindsMax / 2)) kinds.delete(title);
}

/** `messageTitle` is slow, and most lines differ from an earlier one only in their digits. */
function cachedTitles(): (text: string) => string {
  const titles = new Map<string, string>();
  return (text) => {
    const key = text.slice(0, 300).replaceAll(/\d[\da-f]*/g, '0');
    let title = titles.get(key);
    if (title === undefined) {
      if (titles.size >= kindsMax) titles.clear();
      // The name of a thread does not make a message another kind.
      title = messageTitle(text.replace(threadName, ''));
      titles.set(key, title);
    }
    return title;
  };
}

const nearnessOf = ({ node, timeNs }: LoggedRecord, { nodes, causeNs }: LogFocus): number =>
  (nodes.includes(node) ? 1.5 : 0) + (timeNs >= causeNs ? 1 : 0);

/** In each list, the first match counts. Levels are looked for at the start of the line. */
const levels: Weights = [
  [/\b(fatal|panic|panicked|crit|critical|assertion|ftl)\b/i, 5],
  [/\b(error|err|severe)\b|\b[EC] \|/i, 2.5],
  [/\b(warn|warning|wrn)\b|\bW \|/i, 1.5],
  [/\b(debug|trace)\b/i, -1],
];
const topics: Weights = [
  [
    /mismatch|not match|corrupt|checksum|\bcrc|inconsisten|diverg|\btorn|conflict|truncat|repair|roll(ed|ing)? ?back|out of (order|range)|input\/output|\bEIO\b/i,
    4,
  ],
  [
    /connect|socket|\bdial|\btcp\b|grpc|channel|broken pipe|interrupt|shut ?(ting )?down|listen|environment|deprecat|overcommit|took too long|\bslow|\bprob(e|er|ing)\b/i,
    -3,
  ],
  [
    /discard|\bdrop|missing|not found|no such|invalid|\bskip|\bempty|\bgap\b|\blost\b|resync|promot|failover|switch-|convert-to/i,
    2,
  ],
  [
    /snapshot|recover|restor|replay|loaded|compact|defrag|rewrit|\belected|became leader|\bvote|step\w* down|expired/i,
    1,
  ],
];

type Weights = readonly (readonly [RegExp, number])[];

const weightOf = (weights: Weights, text: string): number =>
  weights.find(([words]) => words.test(text))?.[1] ?? 0;

function wordWeightOf({ record, title }: TitledRecord): number {
  const message = `${title} ${record.rest?.[0] ?? ''}`;
  return weightOf(levels, record.text.slice(0, 160)) + weightOf(topics, message);
}

function scoreOf(kind: Kind, focus: LogFocus): number {
  const { bursts, burstsBefore, count } = kind;
  const example = kind.example!;
  example.wordWeight ??= wordWeightOf(example);
  const { record, wordWeight } = example;
  const frequency = Math.log2(Math.max(1, bursts)) + 1.5 * Math.log2(1 + burstsBefore);
  const score = nearnessOf(record, focus) + wordWeight - frequency;
  // A long sweep has many snapshots. Those of the failing node still fill any room that is left.
  const isContext = wordWeight > 0 && count <= routineLinesMin && focus.nodes.includes(record.node);
  return isContext ? Math.max(score, 0.1 / (1 + frequency)) : score;
}
