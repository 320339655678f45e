ARG BASE=node:26-slim
FROM $BASE
WORKDIR /app
COPY shared shared
COPY quorum quorum
ENV DATA=/data
CMD ["node", "quorum/server.ts"]
