import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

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

const issues = defineWorkload({
  system: gitea,
  keys: 'fresh',
  async setUp({ http }) {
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
  },
  login({ http, client, data }) {
    http.headers.authorization = `token ${data[client % data.length]}`;
  },
  async prepare({ http, key }) {
    const issue = await http.post(`${repo}/issues`, {
      title: `issue ${key}`,
      body: 'It does not work.',
    });
    return { issue: `${repo}/issues/${issue.number}` };
  },
  // A background queue writes the notifications.
  explore: { ignore: ['notification'] },
  actions: {
    comment: ({ http, prepared, id }) =>
      http.post(`${prepared.issue}/comments`, { body: `comment ${id}` }),
    view: ({ http, prepared }) => http.get(prepared.issue),
  },
});

export default defineConfig({
  systems: { gitea },
  workloads: { issues },
  system: 'gitea',
  workload: 'issues',
  network: 'own',
  operationTimeoutMs: 10_000,
});
