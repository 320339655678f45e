# One image for all services. A Compose file chooses its service with `working_dir`.
FROM node:26-slim
WORKDIR /app
COPY package.json .
RUN npm pkg delete devDependencies && npm install
COPY . .
CMD ["node", "server.js"]
