/** The text of a new `dsp.config.ts` whose roles come from a Compose file. */
import { likeliest, type ComposeSurvey } from './compose.ts';
import { clientLines, exportLines, fillIn, source } from './scaffold.ts';
import type { Survey } from './survey.ts';
import { fieldName, quoted } from './typescript.ts';

export interface ComposeSystem {
  readonly compose: ComposeSurvey;
  /** The role that clients use. */
  readonly clients: string;
  /** The Compose file only has what the folder's own server needs, so that is added as a role. */
  readonly addsServer: boolean;
  readonly needsContainers: boolean;
}

/** Undefined without a Compose file, or with one that has only databases and nothing uses them. */
export function composeSystemOf({ name, compose, findings }: Survey): ComposeSystem | undefined {
  if (compose === undefined || compose.roles.length === 0) return undefined;
  const own = likeliest(compose, 'own');
  if (own === undefined && findings.command !== undefined) {
    const isTaken = compose.roles.some((role) => role.name === name);
    const clients = isTaken ? `${name}-server` : name;
    return { compose, clients, addsServer: true, needsContainers: false };
  }
  const clients = (own ?? likeliest(compose, 'infrastructure'))?.name;
  if (clients === undefined) return undefined;
  const needsContainers = compose.roles.some(({ runsOnHost }) => !runsOnHost);
  return { compose, clients, addsServer: false, needsContainers };
}

export function composeScaffold(surveyed: Survey, system: ComposeSystem): string {
  const { compose, clients, addsServer, needsContainers } = system;
  const { file, tools } = compose;
  const files =
    tools.length === 0
      ? quoted(file)
      : `{ files: ${quoted(file)}, exclude: [${tools.map(quoted).join(', ')}] }`;
  return `// How dsp starts ${surveyed.name} and speaks to it. What was not found is marked FILL IN;
// docs/compose.md of dsp-harness explains how services become roles.
import { defineConfig, defineSystem, type Value } from 'dsp-harness';

const server = defineSystem({
  compose: ${files},
${addsServer ? addedServerLines(surveyed, system) : changedRoleLines(system)}  clients: ${quoted(clients)},
${clientLines}});

${exportLines(surveyed.name, needsContainers ? ["runtime: 'docker'"] : [])}
`;
}

function changedRoleLines({ compose, clients }: ComposeSystem): string {
  const { port } = compose.roles.find(({ name }) => name === clients)!;
  return port === undefined
    ? `  ${fillIn('the port at which clients connect')}
  roles: { ${fieldName(clients)}: { ports: { client: 8080 } } },\n`
    : `  // To change single fields: roles: { ${fieldName(clients)}: { environment: { LOG: 'debug' } } },\n`;
}

function addedServerLines({ findings }: Survey, { compose, clients }: ComposeSystem): string {
  const { command, ports } = findings;
  const addresses = compose.roles.flatMap(({ name, port }) => (port ? [`${name}:${port}`] : []));
  const imagesOnly = compose.roles.filter((role) => !role.runsOnHost).map(({ name }) => name);
  const missing = `    ${fillIn(`a command for ${imagesOnly.join(', ')}, to run without the image`)}\n`;
  return `  roles: {
${imagesOnly.length > 0 ? missing : ''}    ${fieldName(clients)}: {
      ${source(command!)}
      command: [${command!.value.map(quoted).join(', ')}],
      count: 2,
      dependsOn: [${compose.roles.map(({ name }) => quoted(name)).join(', ')}],
      ${fillIn(`the variables that point it to ${addresses.join(', ') || 'the other roles'}`)}
      environment: {},
      ${ports === undefined ? fillIn('where clients connect') : source(ports)}
      ports: { client: ${ports?.value[0] ?? 8080} },
    },
  },
`;
}
