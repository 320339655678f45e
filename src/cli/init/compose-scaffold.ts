/** The text of a new `dsp.config.ts` whose roles come from a Compose file. */
import { likeliest, type ComposeSurvey } from './compose.ts';
import { clientLines, exportLines, fillIn, source } from './scaffold.ts';
import { serviceHeading } from './service-scaffold.ts';
import { serviceLines } from './service-workload.ts';
import type { Survey } from './survey.ts';
import { fieldName, quoted } from './typescript.ts';

export interface ComposeSystem {
  readonly compose: ComposeSurvey;
  /** The role that clients use. */
  readonly clients: string;
  /** The Compose file only has what the folder's own server needs, so that is added as a role. */
  readonly addsServer: boolean;
  readonly needsContainers: boolean;
  /** Clients get actions. A cluster or a stock program gets a key-value client instead. */
  readonly isService: boolean;
}

/** Undefined without a Compose file, or with one that has only databases and nothing uses them. */
export function composeSystemOf({
  name,
  compose,
  findings,
  api,
}: Survey): ComposeSystem | undefined {
  if (compose === undefined || compose.roles.length === 0) return undefined;
  const own = likeliest(compose, 'own');
  if (own === undefined && (findings.command ?? api) !== undefined) {
    const isTaken = compose.roles.some((role) => role.name === name);
    const clients = isTaken ? `${name}-server` : name;
    return { compose, clients, addsServer: true, needsContainers: false, isService: true };
  }
  const clients = (own ?? likeliest(compose, 'infrastructure'))?.name;
  if (clients === undefined) return undefined;
  const needsContainers = compose.roles.some(({ runsOnHost }) => !runsOnHost);
  const isService = api !== undefined || own?.isCluster === false;
  return { compose, clients, addsServer: false, needsContainers, isService };
}

export function composeScaffold(surveyed: Survey, system: ComposeSystem): string {
  const { compose, clients, addsServer, needsContainers, isService } = system;
  const { file, tools } = compose;
  const files =
    tools.length === 0
      ? quoted(file)
      : `{ files: ${quoted(file)}, exclude: [${tools.map(quoted).join(', ')}] }`;
  const fields = `  compose: ${files},
${addsServer ? addedServerLines(surveyed, system) : changedRoleLines(surveyed, system)}  clients: ${quoted(clients)},`;
  const settings = needsContainers ? ["runtime: 'docker'"] : [];
  if (isService)
    return `${serviceHeading(surveyed, 'compose.md')}
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';

const server = defineSystem({
${fields}
});

${serviceLines(surveyed, settings)}
`;
  return `// How dsp starts ${surveyed.name} and speaks to it. What was not found is marked FILL IN;
// docs/compose.md of dsp-harness explains how services become roles.
import { defineConfig, defineSystem, type Value } from 'dsp-harness';

const server = defineSystem({
${fields}
${clientLines}});

${exportLines(surveyed.name, settings)}
`;
}

function changedRoleLines({ envPort }: Survey, { compose, clients }: ComposeSystem): string {
  const { port } = compose.roles.find(({ name }) => name === clients)!;
  if (port === undefined && envPort !== undefined)
    return `  ${source(envPort)}
  roles: { ${fieldName(clients)}: { environment: { PORT: '${envPort.value}' }, ports: { client: ${envPort.value} } } },\n`;
  return port === undefined
    ? `  ${fillIn('the port at which clients connect')}
  roles: { ${fieldName(clients)}: { ports: { client: 8080 } } },\n`
    : `  // To change single fields: roles: { ${fieldName(clients)}: { environment: { LOG: 'debug' } } },\n`;
}

function addedServerLines({ findings }: Survey, { compose, clients }: ComposeSystem): string {
  const { command, ports } = findings;
  const port = ports?.value[0] ?? 8080;
  const addresses = compose.roles.flatMap((role) =>
    role.port ? [`${role.name}:${role.port}`] : [],
  );
  const imagesOnly = compose.roles.filter((role) => !role.runsOnHost).map(({ name }) => name);
  const missing = `    ${fillIn(`a command for ${imagesOnly.join(', ')}, to run without the image`)}\n`;
  return `  roles: {
${imagesOnly.length > 0 ? missing : ''}    ${fieldName(clients)}: {
      ${command === undefined ? fillIn('what starts the service') : source(command)}
      command: [${(command?.value ?? ['./my-server']).map(quoted).join(', ')}],
      count: 2,
      dependsOn: [${compose.roles.map(({ name }) => quoted(name)).join(', ')}],
      ${fillIn(`the variables that point it to ${addresses.join(', ') || 'the other roles'}`)}
      environment: { PORT: '${port}' },
      ${ports === undefined ? fillIn('where clients connect') : source(ports)}
      ports: { client: ${port} },
      privateFiles: true, // It writes to a copy of this folder.
    },
  },
`;
}
