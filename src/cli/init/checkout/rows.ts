/** What `dsp init` says where a run may not test the checkout's code. */
import type { ComposeSurvey } from '../compose.ts';
import type { InitRow } from '../row.ts';
import type { ProjectSurvey } from '../survey.ts';

/** The image of the role that clients use, if the folder has code and that role runs none of it. */
export function unbuiltImageOf(
  { compose, application, findings }: ProjectSurvey,
  clients: string,
): string | undefined {
  const role = compose?.roles.find(({ name }) => name === clients);
  const hasCode = (application ?? findings.image) !== undefined;
  return hasCode && role?.kind === 'own' && role.source === undefined ? role.origin : undefined;
}

export function checkoutRows(
  surveyed: ProjectSurvey,
  { builds, file }: ComposeSurvey,
  clients: string,
): InitRow[] {
  const rows: InitRow[] = [];
  const image = unbuiltImageOf(surveyed, clients);
  if (image !== undefined)
    rows.push([
      'warning',
      'this checkout is not tested',
      `${clients} runs the image ${image}: build that first, or add build to ${file}`,
    ]);
  return [...rows, ...buildRows(builds)];
}

/** The choices and the steps that these builds leave to the user. */
export function buildRows(builds: ComposeSurvey['builds']): InitRow[] {
  const rows: InitRow[] = [];
  const byDockerfile = new Map(builds.values().map((build) => [build.path, build]));
  for (const { path, missing, alternatives } of byDockerfile.values()) {
    if (alternatives.length > 0)
      rows.push(['build', path, `FILL IN: or ${alternatives.join(', ')}`]);
    if (missing.length > 0)
      rows.push([
        'next',
        `build ${missing.slice(0, 3).join(', ')}`,
        `before each run, because ${path} only copies it`,
      ]);
  }
  return rows;
}
