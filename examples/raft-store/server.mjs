// A key-value store on Raft: PUT /kv/KEY, GET /kv/KEY and GET /status. Only the leader serves keys.
// Reads go through the log like writes, so a deposed leader cannot return an old value.
import { createServer } from 'node:http';
import { listenToPeers } from './peers.mjs';
import { Raft } from './raft.mjs';
import { Storage } from './storage.mjs';

const { NODE_ID, MEMBERS, HOST, DATA_DIR } = process.env;

const data = new Map();
const storage = new Storage(DATA_DIR);
const raft = new Raft({
  id: NODE_ID,
  peers: MEMBERS.split(',').filter((member) => member !== NODE_ID),
  storage,
  apply({ key, value }) {
    if (value !== undefined) data.set(key, value);
    return data.get(key);
  },
});

function handle({ method, url }, body, reply) {
  if (url === '/status')
    return reply(200, { leader: raft.leader, term: storage.term, commitIndex: raft.commitIndex });
  if (!url.startsWith('/kv/')) return reply(400, { error: 'unknown path' });
  if (!raft.isLeader) return reply(421, { error: 'not the leader' });
  const key = url.slice('/kv/'.length);
  raft.submit(method === 'PUT' ? { key, value: body } : { key }).then(
    (value) => reply(value === undefined ? 404 : 200, { value }),
    (error) => reply(503, { error: error.message }),
  );
}

listenToPeers(HOST, (message) => raft.receive(message));

createServer((request, response) => {
  const reply = (status, result) =>
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(result));
  const chunks = [];
  request.on('data', (chunk) => chunks.push(chunk));
  request.on('end', () => handle(request, Buffer.concat(chunks).toString(), reply));
}).listen(8080, HOST);
