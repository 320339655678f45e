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
      PEER_PORT: 9001
      PEERS: node2:9002,node3:9003
  node2:
    build: *build
    ports: ['8002:8080']
    volumes: ['data2:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9002
      PEERS: node1:9001,node3:9003
  node3:
    build: *build
    ports: ['8003:8080']
    volumes: ['data3:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9003
      PEERS: node1:9001,node2:9002

volumes: { data1: {}, data2: {}, data3: {} }
