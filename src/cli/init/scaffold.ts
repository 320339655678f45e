/**
 * Generates a new `dsp.config.ts` for a replicated cluster. Detected values are written with a
 * comment that names their source, and everything else is marked FILL IN.
 */
import type { Sourced } from './detected-facts.ts';
import type { ProjectSurvey } from './survey.ts';
import { quotedSource } from './typescript.ts';

/** The result type-checks and loads as it is, but the user must adapt it to the server. */
export function clusterScaffold({ name, findings }: ProjectSurvey): string {
  const { image, ports, dataFolder } = findings;
  const [client = 8080, ...peers] = ports?.value ?? [];
  const inContainersOnly = image !== undefined;
  const portsComment =
    ports === undefined ? fillIn('where clients connect, and peers') : sourceComment(ports);
  return `// How dsp starts ${name} and speaks to it. What was not found is marked FILL IN;
// docs/guides/your-own-system.md of dsp-harness explains every field with a complete example.
import { defineConfig, defineSystem, type Value } from 'dsp-harness';

const server = defineSystem({
${imageLines(image)}${commandLines(inContainersOnly)}${environmentLines}  ${portsComment}
  ports: { client: ${client}, peers: [${(peers.length === 0 ? [client] : peers).join(', ')}] },
${dataFolder === undefined ? '' : `  ${sourceComment(dataFolder)}\n  dataFolder: ${quotedSource(dataFolder.value)},\n`}${statusLines}${clientLines}});

${exportLines(name, ['nodes: 3', ...(inContainersOnly ? ["runtime: 'docker'"] : [])])}
`;
}

/** `lines` precede the settings, and are complete with their commas. */
export const exportLines = (
  name: string,
  settings: readonly string[],
  lines: readonly string[] = [],
): string =>
  [
    'export default defineConfig({',
    `  systems: { ${quotedSource(name)}: server },`,
    `  system: ${quotedSource(name)},`,
    ...lines.map((line) => `  ${line}`),
    ...settings.map((setting) => `  ${setting},`),
    '});',
  ].join('\n');

const statusLines = `  // FILL IN: who leads, as this node sees it, by the name that dsp gave it ('n2'). Then faults can target
  // the leader, and a run begins when all nodes follow the same one. Without leaders, delete this.
  status: async ({ host, port }, { signal }) => {
    const response = await fetch(\`http://\${host}:\${port}/status\`, { signal });
    if (!response.ok) throw new Error(\`status \${response.status}\`);
    return (await response.json()) as { leader?: string };
  },
`;

export const clientLines = `  offers: ['get', 'put', 'compare-and-set'],
  // FILL IN: a client's requests, and where the value is in a response. A put that throws counts as
  // "may have happened"; where it has definitely not, throw a SessionError of dsp-harness.
  connect({ host, port }) {
    const ask = async (path: string, body: object, signal: AbortSignal): Promise<unknown> => {
      const response = await fetch(\`http://\${host}:\${port}\${path}\`, {
        method: 'POST',
        body: JSON.stringify(body),
        signal,
      });
      if (!response.ok) throw new Error(\`status \${response.status}\`);
      return response.json();
    };
    return {
      get: async (key, signal) => (await ask('/get', { key }, signal)) as Value,
      put: async (key, value, signal) => {
        await ask('/put', { key, value }, signal);
      },
      'compare-and-set': async (key, from, to, signal) =>
        (await ask('/compare-and-set', { key, from, to }, signal)) === true,
    };
  },
`;

const imageLines = (image: Sourced<string> | undefined): string =>
  image === undefined ? '' : `  ${sourceComment(image)}\n  image: ${quotedSource(image.value)},\n`;

const commandLines = (inContainersOnly: boolean): string =>
  inContainersOnly
    ? `  // The image has its own command. Add a command here to run the server on this host too.\n`
    : `  ${fillIn('what starts one member')}\n  command: ['./my-server'],\n`;

const environmentLines = `  // FILL IN: how a member gets its name, its address and its peers.
  environment: ({ id, members, listenHost, dataFolder }) => ({
    NODE_NAME: id,
    MEMBERS: members.join(','),
    HOST: listenHost,
    DATA_FOLDER: dataFolder,
  }),
`;

export const fillIn = (instruction: string): string => `// FILL IN: ${instruction}.`;

export const sourceComment = ({ from }: Sourced<unknown>): string =>
  `// From ${from.replaceAll(/\s+/g, ' ')}`;
