/** Drafts the nodes of a cluster of which the project has only a Dockerfile. */
import { fillIn } from '../scaffold.ts';
import type { ProjectSurvey } from '../survey.ts';
import { printLiteral } from '../typescript.ts';
import { guess, projectPathCode, type NodesDraft } from './nodes-draft.ts';
import { sshPort } from './port-settings.ts';

export function imageNodes(surveyed: ProjectSurvey): NodesDraft {
  const { ports, dataFolder } = surveyed.findings;
  const product = surveyed.product?.value;
  const exposed = (ports?.value ?? []).filter((port) => port !== sshPort);
  const [client = 8080, ...peers] = new Set([product?.port ?? [], exposed].flat());
  const role = [
    `build: { context: ${projectPathCode('.')} },`,
    'count: 3,',
    fillIn('how a member gets its name and the host names of its peers'),
    "environment: ({ id, members }) => ({ NODE_NAME: id, MEMBERS: members.join(',') }),",
    ports === undefined ? fillIn('where clients connect, and peers') : guess(`from ${ports.from}`),
    `ports: { client: ${client}, peers: ${printLiteral(peers.length === 0 ? [client] : peers)} },`,
    ...(dataFolder === undefined ? [] : [`dataFolder: ${printLiteral(dataFolder.value)},`]),
  ];
  return {
    from: 'Dockerfile',
    lines: ['roles: {', '  node: {', ...role.map((line) => `    ${line}`), '  },', '},'],
    imports: [],
    rows: [['runtime', 'docker', 'for its Dockerfile']],
    usesDocker: true,
    product,
    serverPrograms: [''],
    stockClient: undefined,
  };
}
