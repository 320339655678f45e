FROM debian:bookworm-slim
RUN apt-get update && apt-get install --yes etcd-server nats-server redis-server
WORKDIR /app
