ARG BASE=node:26-slim
FROM $BASE
WORKDIR /app
COPY shared shared
COPY promises promises
CMD ["node", "promises/store.ts"]
