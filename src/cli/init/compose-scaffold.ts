/**
 * For `dsp init`: generates a new `dsp.config.ts` whose roles come from a Compose file. `fillIn` is
 * a comment that asks the user for a value, and `printed` turns a value into source code.
 */
import { appLines, databaseLines, roleLines } from './added-role.ts';
import { unbuiltImageOf } from './checkout/rows.ts';
import { httpDraft } from './cluster/clients/http.ts';
import { jobsFileBeside } from './compose-jobs.ts';
import { candidateText, type ComposeSystem, needsSecondFile } from './compose-system.ts';
import { exportLines, fillIn, sourceComment } from './scaffold.ts';
import { serviceHeading } from './service-scaffold.ts';
import { serviceLines } from './service-workload.ts';
import type { ProjectSurvey } from './survey.ts';
import { commentText, fieldName, printLiteral, quotedSource } from './typescript.ts';

/**
 * The text of the file. A service gets a workload of actions, and anything else a key-value client
 * to fill in. `system.added` is the project's application if Compose does not start it.
 */
export function composeScaffold(surveyed: ProjectSurvey, system: ComposeSystem): string {
  const { compose, clients, added, jobs, isService } = system;
  // The jobs of a Compose service are in a second Compose file. Those of an added role are roles.
  const files = printLiteral(
    needsSecondFile(system) ? [...compose.files, jobsFileBeside(compose.file)] : compose.file,
  );
  const { tools, profiles } = compose;
  const selection = [
    ...(profiles.length > 0 ? [`profiles: ${printLiteral(profiles.slice(0, 1))}`] : []),
    ...(tools.length > 0 ? [`exclude: ${printLiteral(tools, '  ')}`] : []),
  ];
  const profileFillIn =
    profiles.length > 1
      ? `  ${fillIn(commentText(`which of the profiles ${profiles.join(', ')} to enable`))}\n`
      : '';
  const readyMade = added && system.addedDatabase ? [system.addedDatabase] : [];
  const roles = added
    ? `  roles: {\n${databaseLines(readyMade, jobs)}${roleLines(surveyed, added)}  },\n`
    : roleOverrideLines(surveyed, system);
  const fields = `${buildFillIn(surveyed, clients)}${profileFillIn}  compose: ${selection.length === 0 ? files : `{ files: ${files}, ${selection.join(', ')} }`},
${roles}${clientsFillIn(system)}  clients: ${quotedSource(clients)},`;
  const settings = system.runtime.usesDocker ? ["runtime: 'docker'"] : [];
  if (isService)
    return `${serviceHeading(surveyed, 'guides/compose.md')}
import { defineConfig, defineSystem, defineWorkload${readyMade.map(({ kind }) => `, ${kind}`).join('')} } from 'dsp-harness';

${added ? appLines(surveyed, added) : ''}const server = defineSystem({
${fields}
});

${serviceLines(surveyed, settings, system.databases)}
`;
  return `// How dsp starts ${surveyed.name} and speaks to it. What was not found is marked FILL IN;
// docs/guides/compose.md of dsp-harness explains how services become roles.
import { defineConfig, defineSystem, httpClient } from 'dsp-harness';

const server = defineSystem({
${fields}
${httpDraft.lines.map((line) => `  ${line}\n`).join('')}});

${exportLines(surveyed.name, settings)}
`;
}

/**
 * The `roles` field, which corrects the client port of the role that clients use if its first port
 * is not the right one or it has none. Otherwise it is a comment with an example.
 */
function roleOverrideLines(
  { envPort }: ProjectSurvey,
  { compose, clients }: ComposeSystem,
): string {
  const { port, ports } = compose.roles.find(({ name }) => name === clients)!;
  const others = ports.filter((each) => each !== port).map((each) => `port${each}: ${each}`);
  if (port !== ports[0])
    return `  // Its first port, ${ports[0]}, does not look like plain HTTP.
  roles: { ${fieldName(clients)}: { ports: { client: ${port}, others: { ${others.join(', ')} } } } },\n`;
  if (port === undefined && envPort !== undefined)
    return `  ${sourceComment(envPort)}
  roles: { ${fieldName(clients)}: { environment: { PORT: '${envPort.value}' }, ports: { client: ${envPort.value} } } },\n`;
  return port === undefined
    ? `  ${fillIn('the port at which clients connect')}
  roles: { ${fieldName(clients)}: { ports: { client: 8080 } } },\n`
    : `  // To change single fields: roles: { ${fieldName(clients)}: { environment: { LOG: 'debug' } } },\n`;
}

const buildFillIn = (surveyed: ProjectSurvey, clients: string): string =>
  unbuiltImageOf(surveyed, clients) === undefined
    ? ''
    : `  ${fillIn(`a build for ${commentText(clients)}, which runs an image and not this checkout`)}\n`;

const clientsFillIn = ({ candidates }: ComposeSystem): string =>
  candidates.length < 2
    ? ''
    : `  ${fillIn('which of these clients use')}
${candidates.map((each) => `  //   ${commentText(candidateText(each))}\n`).join('')}`;
