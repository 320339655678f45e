/** The blocks that open a short result: the verdict, and the evidence of its leading finding. */
import { headlineLines } from '../../../core/findings/headline-lines.ts';
import { diskLines } from '../disk-lines.ts';
import { explanationOf } from '../explanation.ts';
import { intentLines } from '../intent-lines.ts';
import { statementLines } from '../interleaving-lines.ts';
import { type JudgedRun, verdictWords } from '../judged-run.ts';
import { violatedInvariantLines } from '../pattern-lines.ts';
import { sentenceLines } from '../story-lines.ts';
import { failureLines, plain, shortStory } from '../terminal.ts';
import { verdictColours } from '../verdict-colours.ts';
import { trialBlocks } from './exploration.ts';
import { type Block, type Line, ranks } from './fit.ts';
import { fixedBlock, type Layout } from './layout.ts';

/** The rows of a table of statements: few if others need the room, and at best all that matter. */
const statementCounts = [
  [ranks.important, 6],
  [ranks.important + 5, 11],
  [ranks.spare, 14],
] as const;

export function headlineBlocks({ verdict }: JudgedRun, layout: Layout): Block[] {
  const words = verdictWords(verdict);
  const mark = {
    word: words,
    style: ['bold', verdictColours[verdict.verdict]],
  } satisfies Line['mark'];
  const failure = fixedBlock(failureLines(verdict, plain), ranks.essential);
  // An error's message stays whole, so that it can be searched for.
  if (verdict.verdict === 'error')
    return [
      [{ rank: ranks.essential, lines: [{ text: `${words}: ${verdict.summary}`, mark }] }],
      failure,
    ];
  const [headline, ...details] = headlineLines(verdict.summary, verdict);
  const [first, ...rest] = layout.text(`${words}: ${headline}`, 3);
  const detailLines = (linesMax: number): Line[] =>
    details.length === 0 ? [] : layout.text(`  ${details.join(' ')}`, linesMax);
  return [
    [{ rank: ranks.essential, lines: [{ ...first!, mark }, ...rest] }],
    [
      { rank: ranks.essential + 1, lines: detailLines(2) },
      { rank: ranks.spare, lines: detailLines(6) },
    ],
    failure,
  ];
}

export function evidenceBlocks(run: JudgedRun, layout: Layout): Block[] {
  const { verdict } = run;
  const leading = verdict.verdict === 'invalid' ? verdict.findings[0] : undefined;
  const intent = intentLines(leading).map((line) => `  ${line}`);
  return [
    storyBlock(explanationOf(verdict), layout),
    firstLinesBlock(violatedInvariantLines(verdict), 5),
    firstLinesBlock(diskLines(run, layout.tableWidth), 7),
    statementCounts.flatMap(([rank, count]) =>
      fixedBlock(statementLines(leading, layout.tableWidth, count), rank),
    ),
    ...(verdict.exploration ? trialBlocks(verdict, layout) : []),
    fixedBlock(intent, ranks.important),
  ];
}

function storyBlock(story: readonly string[], layout: Layout): Block {
  const linesOf = (sentences: readonly string[], linesMax: number): Line[] =>
    sentences
      .flatMap((sentence) => sentenceLines(sentence, (prose) => [prose]))
      .flatMap((line) =>
        layout.text(`  ${line}`, linesMax, line.startsWith(' ') ? '      ' : '    '),
      );
  return [
    { rank: ranks.essential, lines: linesOf(story.slice(0, 1), 3) },
    { rank: ranks.important, lines: linesOf(shortStory(story), 3) },
    { rank: ranks.spare, lines: linesOf(story, 4) },
  ];
}

/** The whole of `lines` if there is room, or else their beginning. */
function firstLinesBlock(lines: readonly string[], count: number): Block {
  if (lines.length <= count + 1) return fixedBlock(lines, ranks.important);
  return [
    ...fixedBlock([...lines.slice(0, count), '    …'], ranks.important),
    ...fixedBlock(lines, ranks.important + 5),
  ];
}
