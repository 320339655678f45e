FROM node:26-slim
WORKDIR /app
RUN npm install express@5 pg@8
COPY server.mjs .
CMD ["node", "server.mjs"]
