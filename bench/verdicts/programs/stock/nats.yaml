# The servers' names differ from those of their services.
services:
  nats1:
    build: .
    expose: [4222]
    command: >-
      nats-server --name server-1 --jetstream --store_dir data --cluster_name main
      --cluster nats://0.0.0.0:6222 --routes nats://nats1:6222,nats://nats2:6222,nats://nats3:6222
  nats2:
    build: .
    expose: [4222]
    command: >-
      nats-server --name server-2 --jetstream --store_dir data --cluster_name main
      --cluster nats://0.0.0.0:6222 --routes nats://nats1:6222,nats://nats2:6222,nats://nats3:6222
  nats3:
    build: .
    expose: [4222]
    command: >-
      nats-server --name server-3 --jetstream --store_dir data --cluster_name main
      --cluster nats://0.0.0.0:6222 --routes nats://nats1:6222,nats://nats2:6222,nats://nats3:6222
