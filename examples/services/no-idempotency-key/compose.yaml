services:
  api:
    build: ..
    working_dir: /app/no-idempotency-key
    environment:
      PAYMENTS_URL: http://payments:4000
      FIXED: ${FIXED:-false}
    ports: ['3000']
    deploy:
      replicas: 2
    depends_on: [payments]
  payments:
    build: ..
    working_dir: /app/no-idempotency-key
    command: node payments.js
    environment:
      CHARGES_FILE: /data/charges.jsonl
    ports: ['4000']
    volumes:
      - payments:/data

volumes:
  payments:
