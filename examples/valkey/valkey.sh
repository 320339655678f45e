#!/bin/sh
# Starts a Valkey or Redis server at $HOST, with its data in $DATA, and a Sentinel beside it.
server=$(command -v valkey-server || command -v redis-server) || {
  echo 'neither valkey-server nor redis-server is on PATH' >&2
  exit 1
}

# Both programs write into their settings who leads, so these are made only once.
if [ ! -f "$DATA/server.conf" ]; then
  cat >"$DATA/sentinel.conf" <<END
bind $HOST
port 26379
protected-mode no
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $NAME
END
  cat >"$DATA/server.conf" <<END
bind $HOST
port 6379
protected-mode no
dir $DATA
save ""
appendonly yes
appendfsync $FSYNC
replica-announce-ip $NAME
repl-diskless-sync-delay 0
# So low that a short run rewrites the log, and a replica that lags needs a full copy.
auto-aof-rewrite-min-size 4kb
auto-aof-rewrite-percentage 10
repl-backlog-size 16kb
END
fi

"$server" "$DATA/sentinel.conf" --sentinel &
exec "$server" "$DATA/server.conf"
