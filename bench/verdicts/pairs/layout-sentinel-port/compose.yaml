services:
  counter:
    build: { context: ., target: '${TARGET:-durable}' }
    volumes: ['data:/data']

volumes: { data: {} }
