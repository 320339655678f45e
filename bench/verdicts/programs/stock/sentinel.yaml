# The Sentinels report IP addresses. With a QUORUM above 3, they never fail over.
services:
  redis1:
    image: redis:7
    command: redis-server --requirepass tiger-lily-42 --masterauth tiger-lily-42
  redis2: &replica
    image: redis:7
    command: redis-server --requirepass tiger-lily-42 --masterauth tiger-lily-42 --replicaof redis1 6379
  redis3: *replica
  sentinel1: &sentinel
    build: .
    depends_on: [redis1, redis2, redis3]
    expose: [26379]
    command:
      - sh
      - -c
      - |
        [ -f sentinel.conf ] || cat >sentinel.conf <<END
        sentinel resolve-hostnames yes
        sentinel monitor main redis1 6379 ${QUORUM:-2}
        sentinel auth-pass main tiger-lily-42
        sentinel down-after-milliseconds main 1000
        sentinel failover-timeout main 3000
        END
        exec redis-server sentinel.conf --sentinel
  sentinel2: *sentinel
  sentinel3: *sentinel
