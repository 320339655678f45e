#!/bin/sh
# Starts one Kafka server, broker and controller in one, at $HOST, with its data in $DATA.
for program in kafka-storage.sh kafka-server-start.sh; do
  if ! command -v "$program" >/dev/null; then
    echo "$program is not on PATH: unpack Kafka from kafka.apache.org/downloads" >&2
    exit 1
  fi
done

export KAFKA_HEAP_OPTS='-Xms256m -Xmx256m'
export KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' # Starts sooner.
settings=$DATA/server.properties

if [ ! -f "$settings" ]; then
  # The short timeouts let a new leader take over while a fault lasts.
  cat >"$settings.new" <<END
process.roles=broker,controller
node.id=$NUMBER
controller.quorum.voters=$VOTERS
listeners=CLIENTS://$HOST:9092,CONTROLLER://$HOST:9093
advertised.listeners=CLIENTS://$NAME:9092
listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT
inter.broker.listener.name=CLIENTS
controller.listener.names=CONTROLLER
log.dirs=$DATA/logs
min.insync.replicas=2
broker.heartbeat.interval.ms=500
broker.session.timeout.ms=3000
replica.lag.time.max.ms=3000
# So low that a short run has several segments.
log.roll.ms=5000
END
  kafka-storage.sh format --ignore-formatted -c "$settings.new" -t 5L6g3nShT-eMCtK--X86sw || exit
  mv "$settings.new" "$settings"
fi

exec kafka-server-start.sh "$settings"
