x-build: &build
  context: ..
  dockerfile: quorum/Dockerfile
  args: { BASE: '${BASE:-node:26-slim}' }

services:
  node1:
    build: *build
    container_name: store-1
    ports: ['8001:8080']
    volumes: ['data1:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: store-2:9000,store-3:9000
  node2:
    build: *build
    container_name: store-2
    ports: ['8002:8080']
    volumes: ['data2:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: store-1:9000,store-3:9000
  node3:
    build: *build
    container_name: store-3
    ports: ['8003:8080']
    volumes: ['data3:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: store-1:9000,store-2:9000

volumes: { data1: {}, data2: {}, data3: {} }
