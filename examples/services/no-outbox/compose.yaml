services:
  api:
    build: ..
    working_dir: /app/no-outbox
    environment:
      DATABASE_URL: postgres://postgres:secret@db/postgres
      REDIS_URL: redis://redis
      FIXED: ${FIXED:-false}
    ports: ['3000']
    deploy:
      replicas: 2
    depends_on: [db, redis]
  worker:
    build: ..
    working_dir: /app/no-outbox
    command: node worker.js
    environment:
      DATABASE_URL: postgres://postgres:secret@db/postgres
      REDIS_URL: redis://redis
      FIXED: ${FIXED:-false}
    depends_on: [db, redis]
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: secret
    volumes:
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
  redis:
    image: redis:8
    # With its default settings, a Redis that is killed forgets jobs.
    command: redis-server --appendonly yes --appendfsync always
