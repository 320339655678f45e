x-build: &build
  context: ..
  dockerfile: quorum/Dockerfile
  args: { BASE: '${BASE:-node:26-slim}' }

services:
  node1:
    build: *build
    ports: ['8001:8080']
    volumes: ['data1:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: node2:9000,node3:9000
  node2:
    build: *build
    ports: ['8002:8080']
    volumes: ['data2:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: node1:9000,node3:9000
  node3:
    build: *build
    ports: ['8003:8080']
    volumes: ['data3:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: node1:9000,node2:9000

volumes: { data1: {}, data2: {}, data3: {} }
