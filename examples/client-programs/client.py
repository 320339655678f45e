"""A Redis client for dsp: a request on each line of stdin, its result on a line of stdout."""
import json
import socket
import sys

server = None


def redis(*words):
    """Stands in for your driver. Sends one command, and returns the first line of the reply."""
    server.write(" ".join(map(str, words)).encode() + b"\r\n")
    server.flush()
    return read_line()


def read_line():
    line = server.readline().decode()
    if not line.endswith("\r\n") or line.startswith("-"):
        raise OSError(line.strip() or "connection closed")
    return line.strip()


for line in sys.stdin:
    request = json.loads(line)
    call, args, result = request["call"], request["args"], {"type": "ok"}
    try:
        if call == "connect":
            address, seconds = (request["host"], request["port"]), request["timeoutMs"] / 1000
            server = socket.create_connection(address, seconds).makefile("rwb")
        elif call == "close":
            server = None  # Python closes the socket with its last reference.
        elif call == "add-to-set":
            redis("SADD", *args)
        elif call == "read-set":
            count = int(redis("SMEMBERS", *args)[1:])  # Each element follows a line with its length.
            result["value"] = [int(read_line() and read_line()) for _ in range(count)]
        elif call != "init":
            sys.exit(f"unknown call {call}")
    except OSError as error:  # The server may have carried out the command.
        result = {"type": "info", "error": str(error)}
    print(json.dumps({"id": request["id"], **result}), flush=True)
