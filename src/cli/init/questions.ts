/** The questions of `dsp init`: what kind of project it is, and which service clients use. */
import type { Question } from './ask.ts';
import { recogniseCluster } from './cluster/recognise.ts';
import { candidateText, composeSystemOf } from './compose-system.ts';
import { draftKindOf } from './kind/draft-kind.ts';
import { kindQuestion } from './kind/question.ts';
import { type InitOptions, surveyProject } from './survey.ts';

export type Ask = <Name extends string>(question: Question<Name>) => Promise<Name | undefined>;

/** Asks about what the files and `options` leave open, and returns the completed options. */
export async function withAnswers(
  folder: string,
  reservedNames: readonly string[],
  options: InitOptions,
  ask: Ask,
): Promise<InitOptions> {
  const surveyed = surveyProject(folder, reservedNames, options);
  const draftKind = draftKindOf(surveyed, recogniseCluster(surveyed, options).source, options);
  if (draftKind === undefined) {
    const kind = await ask(kindQuestion(surveyed));
    if (kind === undefined) return options;
    return await withAnswers(folder, reservedNames, { ...options, kind }, ask);
  }
  const candidates = draftKind === 'roles' ? (composeSystemOf(surveyed)?.candidates ?? []) : [];
  if (candidates.length < 2) return options;
  const clients = await ask({
    text: 'Which service should clients send their requests to?',
    choices: candidates.map((each) => ({ name: each.name, text: candidateText(each) })),
    hasDefault: true,
  });
  return { ...options, clients };
}
