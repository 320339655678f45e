# Three shards, which a job joins. MOVED names IP addresses.
services:
  shard1: &shard
    build: .
    command: redis-server --cluster-enabled yes --cluster-node-timeout 2000 --protected-mode no
    expose: [6379, 16379]
  shard2: *shard
  shard3: *shard
  create:
    build: .
    command: redis-cli --cluster create shard1:6379 shard2:6379 shard3:6379 --cluster-yes
    depends_on: [shard1, shard2, shard3]
