/** What `dsp init` says if the evidence leaves the kind open: a question, or else an error. */
import { type DspError, usageError } from '../../../core/errors.ts';
import type { Question } from '../ask.ts';
import type { ProjectSurvey } from '../survey.ts';
import { type Evidence, type ProjectKind, projectKinds, type Sign } from './evidence.ts';

const meanings: Readonly<Record<ProjectKind, string>> = {
  service: 'a web application',
  cluster: 'a replicated system',
};

/** It has no default, because that would be a guess. */
export const kindQuestion = ({ name, evidence }: ProjectSurvey): Question<ProjectKind> => ({
  text: `What is ${name}? Its files do not say clearly.`,
  choices: projectKinds.map((kind) => ({
    name: kind,
    text: `${kind}: ${meanings[kind]}`,
    details: evidence[kind].map(signText),
  })),
});

export const unclearKindError = ({ name, evidence, parseErrors }: ProjectSurvey): DspError =>
  usageError(
    `cannot tell whether ${name} is ${meanings.service} or ${meanings.cluster}${reasonOf(evidence)}`,
    [
      `pass --kind service for ${meanings.service}, or --kind cluster for ${meanings.cluster}`,
      ...parseErrors.map(({ from, value }) => `${from} could not be read: ${value}`),
    ].join('; '),
  );

/** The strongest sign of each side. */
function reasonOf({ service, cluster }: Evidence): string {
  const signs = [...service.slice(0, 1), ...cluster.slice(0, 1)].map(signText);
  if (signs.length === 0) return '';
  return signs.length === 1 ? `: the only sign is that ${signs[0]}` : `: ${signs.join(', but ')}`;
}

const signText = ({ text, from }: Sign): string => `${text} [${from}]`;
