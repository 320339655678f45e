services:
  api:
    build: .
    environment:
      DATABASE_URL: postgres://postgres:secret@db/postgres
      FIXED: ${FIXED:-false}
    ports: ['3000']
    deploy:
      replicas: 2
    depends_on: [db]
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: secret
    volumes:
      - ./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro
