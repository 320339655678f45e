import { defineConfig, defineSystem, defineWorkload, postgres, type Http } from 'dsp-harness';

const gitea = defineSystem({
  roles: {
    db: postgres(),
    api: {
      // Gitea refuses to run as root.
      command: ['unshare', '--map-user=65534', '--map-group=65534', 'sh', 'start.sh'],
      dependsOn: ['db'],
      environment: ({ dataFolder, listenHost }) => ({
        GITEA_WORK_DIR: dataFolder,
        LISTEN_HOST: listenHost,
      }),
      ports: { client: 3000 },
    },
  },
});

const password = 'demo-password';
const as = (name: string) => ({
  headers: { authorization: `Basic ${btoa(`${name}:${password}`)}` },
});
const repo = '/api/v1/repos/boss/product';

const shared = {
  system: gitea,
  keys: 'fresh',
  setUp: createTeam,
  login: useToken,
  prepare: openIssue,
  // A background queue writes the notifications.
  explore: { ignore: ['notification'] },
} as const;

const issues = defineWorkload({
  ...shared,
  actions: {
    comment: ({ http, prepared, id }) =>
      http.post(`${prepared.issue}/comments`, { body: `comment ${id}` }),
    view: ({ http, prepared }) => http.get(prepared.issue),
  },
});

const edits = defineWorkload({
  ...shared,
  actions: {
    comment: ({ http, prepared, id }) =>
      http.post(`${prepared.issue}/comments`, { body: `comment ${id}` }),
    rename: ({ http, prepared, id }) => http.patch(prepared.issue, { title: `title ${id}` }),
    close: ({ http, prepared }) => http.patch(prepared.issue, { state: 'closed' }),
  },
});

export default defineConfig({
  systems: { gitea },
  workloads: { issues, edits },
  system: 'gitea',
  workload: 'issues',
  network: 'own',
  operationTimeoutMs: 10_000,
});

/** Creates the repository and two collaborators, and returns their tokens. */
async function createTeam({ http }: { http: Http }): Promise<string[]> {
  await http.post('/api/v1/user/repos', { name: 'product' }, as('boss'));
  const tokens: string[] = [];
  for (const name of ['ann', 'bob']) {
    await http.post(
      '/api/v1/admin/users',
      { username: name, email: `${name}@example.test`, password, must_change_password: false },
      as('boss'),
    );
    await http.put(`${repo}/collaborators/${name}`, { permission: 'write' }, as('boss'));
    const { sha1 } = await http.post(
      `/api/v1/users/${name}/tokens`,
      { name: 'tests', scopes: ['all'] },
      as(name),
    );
    tokens.push(sha1);
  }
  return tokens;
}

function useToken({ http, client, data }: { http: Http; client: number; data: string[] }): void {
  http.headers.authorization = `token ${data[client % data.length]}`;
}

async function openIssue({ http, key }: { http: Http; key: number }): Promise<{ issue: string }> {
  const issue = await http.post(`${repo}/issues`, {
    title: `issue ${key}`,
    body: 'It does not work.',
  });
  return { issue: `${repo}/issues/${issue.number}` };
}
