x-build: &build
  context: ..
  dockerfile: quorum/Dockerfile
  args: { BASE: '${BASE:-node:26-slim}' }

services:
  node1:
    build: *build
    networks: { cluster: { ipv4_address: 172.29.77.11 } }
    ports: ['8001:8080']
    volumes: ['data1:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: 172.29.77.12:9000,172.29.77.13:9000
  node2:
    build: *build
    networks: { cluster: { ipv4_address: 172.29.77.12 } }
    ports: ['8002:8080']
    volumes: ['data2:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: 172.29.77.11:9000,172.29.77.13:9000
  node3:
    build: *build
    networks: { cluster: { ipv4_address: 172.29.77.13 } }
    ports: ['8003:8080']
    volumes: ['data3:/data']
    environment:
      BUG: ${BUG:-}
      PEER_PORT: 9000
      PEERS: 172.29.77.11:9000,172.29.77.12:9000

volumes: { data1: {}, data2: {}, data3: {} }
networks: { cluster: { ipam: { config: [{ subnet: 172.29.77.0/24 }] } } }
