"""Registers on PySyncObj, over HTTP. Usage: server.py HOST DATA_FOLDER NAME PEER..."""
import json
import logging
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, SyncObjException, replicated

host, folder, name, *peers = sys.argv[1:]


class Registers(SyncObjConsumer):
    def __init__(self):
        super().__init__()
        self.values = {}

    @replicated
    def put(self, key, value):
        self.values[key] = value

    # A read goes through the log too, because a node's own copy may be stale.
    @replicated
    def get(self, key):
        return self.values.get(key)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        if self.path == "/status":
            leader = node.getStatus()["leader"]
            self.reply(200, {"leader": leader.host} if leader else {})
        else:
            self.replicate(registers.get, self.path)

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["content-length"])).decode()
        self.replicate(registers.put, self.path, value)

    def replicate(self, method, *arguments):
        try:
            self.reply(200, {"value": method(*arguments, sync=True, timeout=5)})
        except SyncObjException as error:
            self.reply(503, {"error": str(error.errorCode)})

    def reply(self, status, body):
        data = json.dumps(body).encode()
        self.send_response_only(status)
        self.send_header("content-type", "application/json")
        self.send_header("content-length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def handle(self):
        try:
            super().handle()
        except ConnectionError:
            pass  # The client has timed out.


logging.basicConfig(level=logging.INFO)
settings = SyncObjConf(
    bindAddress=f"{host}:9000",
    journalFile=f"{folder}/journal",
    fullDumpFile=f"{folder}/dump",
    logCompactionMinEntries=100,
    connectionRetryTime=1,
)
registers = Registers()
node = SyncObj(f"{name}:9000", [f"{peer}:9000" for peer in peers], settings, [registers])
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer((host, 8000), Handler).serve_forever()
