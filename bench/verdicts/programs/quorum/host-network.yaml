x-build: &build
  context: ..
  dockerfile: quorum/Dockerfile
  args: { BASE: '${BASE:-node:26-slim}' }

services:
  node1:
    build: *build
    network_mode: host
    volumes: ['data1:/data']
    environment:
      BUG: ${BUG:-}
      HOST: 127.0.0.1
      PORT: 8001
      PEER_PORT: 9001
      PEERS: localhost:9002,localhost:9003
  node2:
    build: *build
    network_mode: host
    volumes: ['data2:/data']
    environment:
      BUG: ${BUG:-}
      HOST: 127.0.0.1
      PORT: 8002
      PEER_PORT: 9002
      PEERS: localhost:9001,localhost:9003
  node3:
    build: *build
    network_mode: host
    volumes: ['data3:/data']
    environment:
      BUG: ${BUG:-}
      HOST: 127.0.0.1
      PORT: 8003
      PEER_PORT: 9003
      PEERS: localhost:9001,localhost:9002

volumes: { data1: {}, data2: {}, data3: {} }
