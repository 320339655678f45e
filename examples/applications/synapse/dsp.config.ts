import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const synapse = defineSystem({
  roles: {
    db: postgres(),
    api: {
      command: ['sh', 'start.sh'],
      dependsOn: ['db'],
      environment: ({ dataFolder, listenHost }) => ({
        DATA_FOLDER: dataFolder,
        LISTEN_HOST: listenHost,
      }),
      ports: { client: 8008 },
    },
  },
});

const api = '/_matrix/client/v3';
const as = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });

const rooms = defineWorkload({
  system: synapse,
  keys: 2,
  async setUp({ http }) {
    const users = [];
    for (const username of ['ann', 'bob']) {
      const user = await http.post(`${api}/register`, {
        username,
        password: 'demo-password',
        auth: { type: 'm.login.dummy' },
      });
      users.push({ id: user.user_id, token: user.access_token });
    }
    return users;
  },
  login({ http, client, data }) {
    const { token } = data[client % data.length]!;
    http.headers.authorization = `Bearer ${token}`;
  },
  async prepare({ http, key, data: [ann, bob] }) {
    const { room_id } = await http.post(
      `${api}/createRoom`,
      { name: `room ${key}`, preset: 'trusted_private_chat', invite: [bob!.id] },
      as(ann!.token),
    );
    const room = `${api}/rooms/${room_id}`;
    await http.post(`${room}/join`, {}, as(bob!.token));
    return { room };
  },
  actions: {
    send: ({ http, prepared, id }) =>
      http.put(`${prepared.room}/send/m.room.message/${id}`, {
        msgtype: 'm.text',
        body: String(id),
      }),
    list: ({ http, prepared }) => http.get(`${prepared.room}/messages?dir=b&limit=20`),
  },
  once: {
    send: `SELECT json::jsonb #>> '{content,body}' FROM event_json
           WHERE json::jsonb ->> 'type' = 'm.room.message'`,
  },
});

export default defineConfig({
  systems: { synapse },
  workloads: { rooms },
  system: 'synapse',
  workload: 'rooms',
  network: 'own',
  operationTimeoutMs: 10_000,
});
