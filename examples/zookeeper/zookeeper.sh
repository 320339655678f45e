#!/bin/sh
# Starts one ZooKeeper server at $HOST, with its data in $DATA. Its settings are the arguments.
server=$(command -v zkServer.sh) || {
  echo 'zkServer.sh is not on PATH' >&2
  exit 1
}

echo "$NUMBER" >"$DATA/myid"
printf '%s\n' "dataDir=$DATA" "clientPortAddress=$HOST" "$@" >"$DATA/zoo.cfg"
export ZOO_LOG_DIR="$DATA" JVMFLAGS='-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1'
# Debian's package has no logger on its class path, and dsp reads the elections from the log.
if [ "$server" -ef /usr/share/zookeeper/bin/zkServer.sh ]; then
  JVMFLAGS="$JVMFLAGS -Xbootclasspath/a:/usr/share/java/slf4j-api.jar:/usr/share/java/slf4j-simple.jar"
fi
exec "$server" start-foreground "$DATA/zoo.cfg"
