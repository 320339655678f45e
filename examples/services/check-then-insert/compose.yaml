x-app: &app
  build: ..
  working_dir: /app/check-then-insert
  environment:
    DATABASE_URL: postgres://postgres:secret@db/postgres
    FIXED: ${FIXED:-false}

services:
  api:
    <<: *app
    ports: ['3000']
    deploy:
      replicas: 2
    depends_on:
      migrate: { condition: service_completed_successfully }
      db: { condition: service_healthy }
  migrate:
    <<: *app
    command: node migrate.js
    depends_on:
      db: { condition: service_healthy }
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: secret
    healthcheck:
      test: pg_isready --host 127.0.0.1
      interval: 1s
      retries: 60
