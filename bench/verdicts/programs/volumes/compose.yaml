services:
  kv:
    build: { context: .., dockerfile: volumes/Dockerfile, args: { BASE: '${BASE:-node:26-slim}' } }
    ports: ['8080']
    environment: { BUG: '${BUG:-}', DATA: /datalog }
    volumes: ['data:/data', 'datalog:/datalog']
volumes: { data: {}, datalog: {} }
