FROM redis:7 AS volatile
EXPOSE 26379
CMD ["redis-server", "--port", "26379", "--protected-mode", "no", "--dir", "/data"]

FROM volatile AS durable
CMD ["redis-server", "--port", "26379", "--protected-mode", "no", "--dir", "/data", \
  "--appendonly", "yes", "--appendfsync", "always"]
