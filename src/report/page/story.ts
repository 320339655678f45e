/** A finding at a glance: its sentences, its picture, and what the nodes printed meanwhile. */
import { linesOf } from '../../core/text/sentences.ts';
import { lineBreak } from '../../core/text/quoted-lines.ts';
import type { Report, ReportFinding } from '../model.ts';
import type { Context } from './context.ts';
import { el } from './dom.ts';
import { counted, moment } from './format.ts';
import { anomalyMeaning } from './glossary.ts';
import { interleavingTable } from './interleaving.ts';
import { scene } from './scene.ts';
import { sequenceFigure } from './sequence.ts';
import { trialParts } from './exploration.ts';

/** The finding of the headline, whose story is at the top of the page. */
export const leadingFinding = ({ verdict, findings }: Report): ReportFinding | undefined =>
  verdict.word === 'invalid' ? findings.find(({ kind }) => kind !== 'note') : undefined;

export function story(
  context: Context,
  finding: ReportFinding,
  aside?: HTMLElement,
): (HTMLElement | undefined)[] {
  const sentences = finding.story.map((sentence) => el('li', {}, ...quoting(sentence)));
  const pictures = picturesOf(context, finding);
  const meaning = anomalyMeaning(finding.type);
  return [
    sentences.length === 0 ? undefined : el('ul', { class: 'story' }, ...sentences),
    meaning === undefined ? undefined : el('p', { class: 'hint' }, `${finding.type}: ${meaning}.`),
    ...(finding.interleaving === undefined ? [aside, ...pictures] : [...pictures, aside]),
    ...trialParts(finding),
  ];
}

/** The statements say more than the messages that carry them, so those are folded away. */
function picturesOf(context: Context, finding: ReportFinding): (HTMLElement | undefined)[] {
  const { sequence, interleaving } = finding;
  const overview = sequence === undefined ? scene(context, finding) : sequenceFigure(sequence);
  if (interleaving === undefined) return [overview];
  if (finding.trial) return [interleavingTable(interleaving, 'trial')];
  const summary = el('summary', {}, 'Requests, replies and logs');
  return [interleavingTable(interleaving), overview && el('details', {}, summary, overview)];
}

/** The lines of a log that a sentence quotes stand below it. */
function quoting(sentence: string): (HTMLElement | string)[] {
  const [, opening, lines] = /^(Last lines of \S+:) (.*)$/.exec(sentence) ?? [];
  return lines === undefined
    ? linesOf(sentence).map((line) => el('div', {}, line))
    : [opening!, el('pre', {}, lines.replaceAll(lineBreak, '\n'))];
}

export function logLines({ logs }: ReportFinding): HTMLElement | undefined {
  if (logs.length === 0) return undefined;
  const nodes = [...new Set(logs.map(({ node }) => node))].toSorted().join(' ');
  const lines = logs.map(({ timeUs, node, text }) => `${moment(timeUs)}  ${node}  ${text}`);
  return el(
    'details',
    { class: 'logs', open: true },
    el('summary', {}, `Logs of ${nodes}: ${counted(logs.length, 'line')} around its start and end`),
    el('pre', { tabindex: 0 }, lines.join('\n')),
  );
}
